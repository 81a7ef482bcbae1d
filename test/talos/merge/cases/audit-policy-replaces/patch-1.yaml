cluster: {apiServer: {auditPolicy: {kind: Policy, rules: [{level: None}]}}}
