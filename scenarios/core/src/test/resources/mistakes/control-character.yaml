scenario: xy
