-- expect: :2: node: common.conf, line 2: there is no directive 'maxclint'; did you mean 'maxclients'?
node { conf = "port 7000\ninclude /etc/redis/common.conf\n", files = { ["common.conf"] = "# limits\nmaxclint 5\n" } }
