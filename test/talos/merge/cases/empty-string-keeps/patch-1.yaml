machine: {token: ""}
