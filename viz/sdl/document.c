/* document.c -- see document.h. cairo writes the PDF or SVG into memory; document_save then writes the whole file. */
#include "viz/sdl/document.h"

#include "sim/base/bytes.h"
#include "sim/base/mem.h"
#include "sim/base/text/quote.h"
#include "viz/os/output.h"
#include "viz/sdl/pdf_alternatives.h"
#include "viz/sdl/shaper.h"
#include "viz/sdl/vector.h"

#include <cairo-pdf.h>
#include <cairo-svg.h>
#include <glib.h>
#include <string.h>

#define POINTS_PER_PX 0.75

struct Document {
    Painter *painter;
    cairo_surface_t *surface;
    cairo_t *cairo;
    ByteWriter bytes;
    bool is_pdf, has_page;
    Text description; /* of an SVG; a PDF has one line for each figure */
};

typedef cairo_surface_t *SurfaceCreator(cairo_write_func_t write, void *state, double width,
                                        double height);

static cairo_status_t append(void *bytes, const unsigned char *data, unsigned int size)
{
    bytes_put_raw(bytes, data, size);
    return CAIRO_STATUS_SUCCESS;
}

static Document *create(Painter *painter, SurfaceCreator *create_surface, double units_per_px)
{
    int width, height, pitch;
    Document *document = mem_alloc(NULL, sizeof(*document));
    painter_pixels(painter, &width, &height, &pitch);
    document->painter = painter;
    document->surface =
        create_surface(append, &document->bytes, width * units_per_px, height * units_per_px);
    document->cairo = cairo_create(document->surface);
    cairo_scale(document->cairo, units_per_px, units_per_px);
    return document;
}

Document *document_create_pdf(Painter *painter)
{
    Document *document = create(painter, cairo_pdf_surface_create_for_stream, POINTS_PER_PX);
    document->is_pdf = true;
    /* From PDF 1.5 on, a newer cairo compresses the objects that pdf_alternatives_append reads. PDF 1.4 has a cost:
     * a ligature that is a character of its own, such as an arrow, is copied as that character. */
    if (cairo_version() >= CAIRO_VERSION_ENCODE(1, 17, 6))
        cairo_pdf_surface_restrict_to_version(document->surface, CAIRO_PDF_VERSION_1_4);
    cairo_tag_begin(document->cairo, "Document", "");
    return document;
}

Document *document_create_svg(Painter *painter)
{
    Document *document = create(painter, cairo_svg_surface_create_for_stream, 1);
    cairo_svg_surface_set_document_unit(document->surface, CAIRO_SVG_UNIT_PX);
    return document;
}

void document_destroy(Document *document)
{
    if (document == NULL) return;
    cairo_destroy(document->cairo);
    cairo_surface_destroy(document->surface);
    bytes_deinit(&document->bytes);
    text_deinit(&document->description);
    mem_free(NULL, document, sizeof(*document));
}

void document_set_title(Document *pdf, const char *title)
{
    char *valid = shaper_make_valid(title);
    cairo_pdf_surface_set_metadata(pdf->surface, CAIRO_PDF_METADATA_TITLE, valid);
    g_free(valid);
}

void document_add_page(Document *document, const DrawList *list, Color background,
                       const char *description)
{
    PageTags tags = {document->cairo, painter_metrics(document->painter),
                     .background = background | 0xFF,
                     .has_figure = description[0] && list->figure_first < list->figure_end};
    /* The last page stays open for document_save: in cairo 1.18, a tag after its end would begin a blank page. */
    if (document->has_page) cairo_show_page(document->cairo);
    document->has_page = true;
    painter_paint_vector(document->painter, list, background, document->cairo,
                         document->is_pdf ? &tags : NULL);
    if (!document->is_pdf) text_append(&document->description, "%s", description);
    else if (tags.has_figure) {
        char *line = g_strdelimit(g_strdup(description), "\n", ' ');
        text_append(&document->description, "%s\n", line);
        g_free(line);
    }
}

/* Makes the root element of the finished SVG an image with a text alternative, which cairo cannot do. */
static void insert_description(Document *svg)
{
    Text file = {0};
    text_append_bytes(&file, svg->bytes.bytes, (uint32_t)svg->bytes.size);
    const char *root = strstr(file.chars, "<svg");
    SIM_ASSERT(root);
    const char *end = root + strcspn(root, ">");
    Text added = {0};
    text_append(&added, " role=\"img\">\n<title>");
    quote_xml(&added, slice_of(svg->description.chars));
    text_append(&added, "</title");
    svg->bytes.size = (size_t)(end - file.chars);
    bytes_put_raw(&svg->bytes, added.chars, added.size);
    bytes_put_raw(&svg->bytes, end, strlen(end));
    text_deinit(&added);
    text_deinit(&file);
}

bool document_save(Document *document, const char *path, Error *err)
{
    if (document->is_pdf) cairo_tag_end(document->cairo, "Document");
    cairo_status_t status = cairo_status(document->cairo);
    cairo_surface_finish(document->surface);
    if (status == CAIRO_STATUS_SUCCESS) status = cairo_surface_status(document->surface);
    if (status != CAIRO_STATUS_SUCCESS)
        return error_set(err, "%s cannot be written: %s", path, cairo_status_to_string(status));
    if (document->is_pdf)
        pdf_alternatives_append(&document->bytes, text_chars(&document->description));
    else if (document->description.size > 0) insert_description(document);
    return file_write(path, document->bytes.bytes, document->bytes.size, err);
}
