// errors.ts -- converts the errors of Node.js to those of the program's C library, whose numbers are WASI's.

export const ERRNO = {
  EACCES: 2,
  EADDRINUSE: 3,
  EADDRNOTAVAIL: 4,
  EAGAIN: 6,
  EBADF: 8,
  EBUSY: 10,
  ECONNRESET: 15,
  EEXIST: 20,
  EFBIG: 22,
  EINTR: 27,
  EINVAL: 28,
  EIO: 29,
  EISDIR: 31,
  ELOOP: 32,
  EMFILE: 33,
  ENAMETOOLONG: 37,
  ENOENT: 44,
  ENOSPC: 51,
  ENOTDIR: 54,
  ENOTEMPTY: 55,
  ENOTTY: 59,
  EPERM: 63,
  EPIPE: 64,
  ERANGE: 68,
  EROFS: 69,
  ESPIPE: 70,
  ESRCH: 71,
  EXDEV: 75,
};

export function codeOf(error: unknown): string | undefined {
  return error instanceof Error && "code" in error ? String(error.code) : undefined;
}

export function errnoOf(code: string | undefined): number {
  return ERRNO[code as keyof typeof ERRNO] ?? ERRNO.EIO;
}

export function systemError(code: keyof typeof ERRNO): Error {
  return Object.assign(new Error(code), { code });
}

/** Makes a function return a system error as a negative errno, or as a positive one for the calls of WASI. */
export function returningErrno<Arguments extends unknown[]>(
  call: (...values: Arguments) => unknown,
  sign = -1,
): (...values: Arguments) => number {
  return (...values) => {
    try {
      const result = call(...values);
      return typeof result === "number" ? result : 0;
    } catch (error) {
      if (!codeOf(error)) throw error;
      return sign * errnoOf(codeOf(error));
    }
  };
}
