creation_rules:
  - path_regex: \.sops\.yaml$
    # Replace this with your own recipient.
    age: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
