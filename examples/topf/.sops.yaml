# Replace the recipient with your own.
creation_rules:
  - path_regex: ^talos/
    age: &recipient age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
  - path_regex: ^bootstrap/
    encrypted_regex: ^(data|stringData)$
    age: *recipient
