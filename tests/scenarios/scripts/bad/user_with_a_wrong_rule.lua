-- expect: :2: node: a user line of redis.conf: Error in ACL SETUSER modifier '+nosuch': Unknown command or category name in ACL
node "user app on >secret ~* +nosuch\n"
