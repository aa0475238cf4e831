package protocol

import "testing"

func TestCheckNewPassword(t *testing.T) {
	for password, isRefused := range map[string]bool{
		"password": true, "Password": true, "12345678": true, "marguerite": true, " MARGUERITE ": true,
		"marguerite's password": false, "correct horse battery": false,
	} {
		if err := CheckNewPassword(password, "Marguerite"); (err != nil) != isRefused {
			t.Errorf("%q: %v", password, err)
		}
	}
}
