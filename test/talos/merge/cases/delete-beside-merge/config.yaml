cluster: {apiServer: {admissionControl: [{name: PodSecurity}], certSANs: [a]}}
