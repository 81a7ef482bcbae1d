login: &login
  user: alice
  password: first
other: &other
  password: second
  port: 1
before:
  password: own
  <<: *login
after:
  <<: *login
  user: bob
several:
  # a comment
  <<: [*other, *login]
