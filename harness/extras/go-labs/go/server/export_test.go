package server

import "encoding/json"

// Play boots one server and gives it some inputs. Its messages come back to it.
// Then it is killed. The result is the text of the first failure, after "kit: " if it is the kit's.
func Play(checkout Lab, inputTypes ...string) string {
	lab = checkout
	inputs := []input{{Type: "boot", Self: "S1", Servers: []string{"S1"}}}
	for _, inputType := range inputTypes {
		inputs = append(inputs, input{Type: inputType, Index: 1, Now: int64(len(inputs))})
	}
	servers := serverTable{makeRaft: startRaft, byID: map[int]*server{}}
	defer func() {
		servers.byID[0].shutDown()
		rehearsalBug = nil
	}()
	for n := 0; n < len(inputs); n++ {
		result, _ := servers.answer(inputs[n]).(answer)
		if result.Error != nil && result.Error.IsKitBug {
			return "kit: " + result.Error.Text
		}
		if result.Error != nil {
			return result.Error.Text
		}
		for _, e := range result.Effects {
			in := input{Type: "receive", From: "S1"}
			if json.Unmarshal(e.Message, &in.Message) == nil {
				inputs = append(inputs, in)
			}
		}
	}
	return servers.byID[0].tryKill()
}
