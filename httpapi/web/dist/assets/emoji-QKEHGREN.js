import"/assets/chunk-UZVISWGS.js";var _=`\u{1F1E6} regional_indicator_a
\u{1F1E7} regional_indicator_b
\u{1F1E8} regional_indicator_c
\u{1F1E9} regional_indicator_d
\u{1F1EA} regional_indicator_e
\u{1F1EB} regional_indicator_f
\u{1F1EC} regional_indicator_g
\u{1F1ED} regional_indicator_h
\u{1F1EE} regional_indicator_i
\u{1F1EF} regional_indicator_j
\u{1F1F0} regional_indicator_k
\u{1F1F1} regional_indicator_l
\u{1F1F2} regional_indicator_m
\u{1F1F3} regional_indicator_n
\u{1F1F4} regional_indicator_o
\u{1F1F5} regional_indicator_p
\u{1F1F6} regional_indicator_q
\u{1F1F7} regional_indicator_r
\u{1F1F8} regional_indicator_s
\u{1F1F9} regional_indicator_t
\u{1F1FA} regional_indicator_u
\u{1F1FB} regional_indicator_v
\u{1F1FC} regional_indicator_w
\u{1F1FD} regional_indicator_x
\u{1F1FE} regional_indicator_y
\u{1F1FF} regional_indicator_z
\u{1F600} grinning grinning_face
\u{1F603} smiley
\u{1F604} smile
\u{1F601} grin
\u{1F606} laughing satisfied
\u{1F605} sweat_smile
\u{1F923} rofl rolling_on_the_floor_laughing
\u{1F602} joy
\u{1F642} slight_smile slightly_smiling_face
\u{1F643} upside_down upside_down_face
\u{1FAE0} melting_face
\u{1F609} wink winking_face
\u{1F60A} blush
\u{1F607} innocent
\u{1F970} smiling_face_with_3_hearts smiling_face_with_three_hearts
\u{1F60D} heart_eyes
\u{1F929} star_struck star-struck grinning_face_with_star_eyes
\u{1F618} kissing_heart
\u{1F617} kissing kissing_face
\u263A\uFE0F relaxed smiling_face
\u{1F61A} kissing_closed_eyes
\u{1F619} kissing_smiling_eyes
\u{1F972} smiling_face_with_tear
\u{1F60B} yum
\u{1F61B} stuck_out_tongue
\u{1F61C} stuck_out_tongue_winking_eye
\u{1F92A} zany_face grinning_face_with_one_large_and_one_small_eye
\u{1F61D} stuck_out_tongue_closed_eyes
\u{1F911} money_mouth money_mouth_face
\u{1F917} hugging hugging_face hugs
\u{1F92D} face_with_hand_over_mouth hand_over_mouth smiling_face_with_smiling_eyes_and_hand_covering_mouth
\u{1FAE2} face_with_open_eyes_and_hand_over_mouth
\u{1FAE3} face_with_peeking_eye
\u{1F92B} shushing_face face_with_finger_covering_closed_lips
\u{1F914} thinking thinking_face
\u{1FAE1} saluting_face
\u{1F910} zipper_mouth zipper_mouth_face
\u{1F928} face_with_raised_eyebrow raised_eyebrow face_with_one_eyebrow_raised
\u{1F610} neutral_face
\u{1F611} expressionless
\u{1F636} no_mouth
\u{1FAE5} dotted_line_face
\u{1F636}\u200D\u{1F32B}\uFE0F face_in_clouds
\u{1F60F} smirk smirking_face
\u{1F612} unamused unamused_face
\u{1F644} rolling_eyes face_with_rolling_eyes roll_eyes
\u{1F62C} grimacing
\u{1F62E}\u200D\u{1F4A8} face_exhaling
\u{1F925} lying_face liar
\u{1FAE8} shaking_face
\u{1F642}\u200D\u2194\uFE0F head_shaking_horizontally
\u{1F642}\u200D\u2195\uFE0F head_shaking_vertically
\u{1F60C} relieved relieved_face
\u{1F614} pensive pensive_face
\u{1F62A} sleepy sleepy_face
\u{1F924} drooling_face drool
\u{1F634} sleeping sleeping_face
\u{1FAE9} face_with_bags_under_eyes
\u{1F637} mask
\u{1F912} thermometer_face face_with_thermometer
\u{1F915} head_bandage face_with_head_bandage
\u{1F922} nauseated_face sick
\u{1F92E} face_vomiting vomiting_face face_with_open_mouth_vomiting
\u{1F927} sneezing_face sneeze
\u{1F975} hot_face
\u{1F976} cold_face
\u{1F974} woozy_face
\u{1F635} dizzy_face
\u{1F635}\u200D\u{1F4AB} face_with_spiral_eyes
\u{1F92F} exploding_head shocked_face_with_exploding_head
\u{1F920} cowboy face_with_cowboy_hat cowboy_hat_face
\u{1F973} partying_face
\u{1F978} disguised_face
\u{1F60E} sunglasses
\u{1F913} nerd nerd_face
\u{1F9D0} face_with_monocle monocle_face
\u{1F615} confused confused_face
\u{1FAE4} face_with_diagonal_mouth
\u{1F61F} worried worried_face
\u{1F641} slight_frown slightly_frowning_face
\u2639\uFE0F frowning2 white_frowning_face frowning_face
\u{1F62E} open_mouth
\u{1F62F} hushed hushed_face
\u{1F632} astonished
\u{1F633} flushed flushed_face
\u{1F97A} pleading_face
\u{1F979} face_holding_back_tears
\u{1F626} frowning
\u{1F627} anguished
\u{1F628} fearful fearful_face
\u{1F630} cold_sweat
\u{1F625} disappointed_relieved
\u{1F622} cry crying_face
\u{1F62D} sob
\u{1F631} scream
\u{1F616} confounded
\u{1F623} persevere
\u{1F61E} disappointed
\u{1F613} sweat
\u{1F629} weary weary_face
\u{1F62B} tired_face
\u{1F971} yawning_face
\u{1F624} triumph
\u{1F621} rage pouting_face pout
\u{1F620} angry angry_face
\u{1F92C} face_with_symbols_over_mouth cursing_face face_with_symbols_on_mouth serious_face_with_symbols_covering_mouth
\u{1F608} smiling_imp
\u{1F47F} imp
\u{1F480} skull skeleton
\u2620\uFE0F skull_crossbones skull_and_crossbones
\u{1F4A9} poop shit hankey poo pile_of_poo
\u{1F921} clown clown_face
\u{1F479} japanese_ogre ogre
\u{1F47A} japanese_goblin goblin
\u{1F47B} ghost
\u{1F47D} alien
\u{1F47E} space_invader alien_monster
\u{1F916} robot robot_face
\u{1F63A} smiley_cat grinning_cat
\u{1F638} smile_cat
\u{1F639} joy_cat
\u{1F63B} heart_eyes_cat
\u{1F63C} smirk_cat
\u{1F63D} kissing_cat
\u{1F640} scream_cat weary_cat
\u{1F63F} crying_cat_face crying_cat
\u{1F63E} pouting_cat
\u{1F648} see_no_evil
\u{1F649} hear_no_evil
\u{1F64A} speak_no_evil
\u{1F48C} love_letter
\u{1F498} cupid
\u{1F49D} gift_heart
\u{1F496} sparkling_heart
\u{1F497} heartpulse growing_heart
\u{1F493} heartbeat beating_heart
\u{1F49E} revolving_hearts
\u{1F495} two_hearts
\u{1F49F} heart_decoration
\u2763\uFE0F heart_exclamation heavy_heart_exclamation_mark_ornament heavy_heart_exclamation
\u{1F494} broken_heart
\u2764\uFE0F\u200D\u{1F525} heart_on_fire
\u2764\uFE0F\u200D\u{1FA79} mending_heart
\u2764\uFE0F heart red_heart
\u{1FA77} pink_heart
\u{1F9E1} orange_heart
\u{1F49B} yellow_heart
\u{1F49A} green_heart
\u{1F499} blue_heart
\u{1FA75} light_blue_heart
\u{1F49C} purple_heart
\u{1F90E} brown_heart
\u{1F5A4} black_heart
\u{1FA76} grey_heart
\u{1F90D} white_heart
\u{1F48B} kiss kiss_mark
\u{1F4AF} 100
\u{1F4A2} anger
\u{1F4A5} boom collision
\u{1F4AB} dizzy
\u{1F4A6} sweat_drops
\u{1F4A8} dash dashing_away
\u{1F573}\uFE0F hole
\u{1F4AC} speech_balloon
\u{1F441}\uFE0F\u200D\u{1F5E8}\uFE0F eye_in_speech_bubble eye_speech_bubble eye-in-speech-bubble
\u{1F5E8}\uFE0F speech_left left_speech_bubble
\u{1F5EF}\uFE0F anger_right right_anger_bubble
\u{1F4AD} thought_balloon
\u{1F4A4} zzz
\u{1F44B} wave waving_hand
\u{1F91A} raised_back_of_hand back_of_hand
\u{1F590}\uFE0F hand_splayed raised_hand_with_fingers_splayed
\u270B raised_hand hand
\u{1F596} vulcan raised_hand_with_part_between_middle_and_ring_fingers vulcan_salute spock-hand
\u{1FAF1} rightwards_hand
\u{1FAF2} leftwards_hand
\u{1FAF3} palm_down_hand
\u{1FAF4} palm_up_hand
\u{1FAF7} leftwards_pushing_hand
\u{1FAF8} rightwards_pushing_hand
\u{1F44C} ok_hand
\u{1F90C} pinched_fingers
\u{1F90F} pinching_hand
\u270C\uFE0F v victory_hand
\u{1F91E} fingers_crossed hand_with_index_and_middle_finger_crossed crossed_fingers hand_with_index_and_middle_fingers_crossed
\u{1FAF0} hand_with_index_finger_and_thumb_crossed
\u{1F91F} love_you_gesture i_love_you_hand_sign
\u{1F918} metal sign_of_the_horns the_horns
\u{1F919} call_me call_me_hand
\u{1F448} point_left
\u{1F449} point_right
\u{1F446} point_up_2
\u{1F595} middle_finger reversed_hand_with_middle_finger_extended fu
\u{1F447} point_down
\u261D\uFE0F point_up
\u{1FAF5} index_pointing_at_the_viewer
\u{1F44D} thumbsup +1 thumbup thumbs_up
\u{1F44E} thumbsdown -1 thumbdown thumbs_down
\u270A fist raised_fist fist_raised
\u{1F44A} punch oncoming_fist facepunch fist_oncoming
\u{1F91B} left_facing_fist left_fist fist_left left-facing_fist
\u{1F91C} right_facing_fist right_fist fist_right right-facing_fist
\u{1F44F} clap
\u{1F64C} raised_hands raising_hands
\u{1FAF6} heart_hands
\u{1F450} open_hands
\u{1F932} palms_up_together
\u{1F91D} handshake shaking_hands
\u{1F64F} pray folded_hands
\u270D\uFE0F writing_hand
\u{1F485} nail_care nail_polish
\u{1F933} selfie
\u{1F4AA} muscle flexed_biceps
\u{1F9BE} mechanical_arm
\u{1F9BF} mechanical_leg
\u{1F9B5} leg
\u{1F9B6} foot
\u{1F442} ear
\u{1F9BB} ear_with_hearing_aid
\u{1F443} nose
\u{1F9E0} brain
\u{1FAC0} anatomical_heart
\u{1FAC1} lungs
\u{1F9B7} tooth
\u{1F9B4} bone
\u{1F440} eyes
\u{1F441}\uFE0F eye
\u{1F445} tongue
\u{1F444} lips mouth
\u{1FAE6} biting_lip
\u{1F476} baby
\u{1F9D2} child
\u{1F466} boy
\u{1F467} girl
\u{1F9D1} adult person
\u{1F471} blond_haired_person person_with_blond_hair
\u{1F468} man
\u{1F9D4} bearded_person person_beard
\u{1F9D4}\u200D\u2642\uFE0F man_beard man_with_beard
\u{1F9D4}\u200D\u2640\uFE0F woman_beard woman_with_beard
\u{1F468}\u200D\u{1F9B0} man_red_haired man_red_hair red_haired_man
\u{1F468}\u200D\u{1F9B1} man_curly_haired curly_haired_man
\u{1F468}\u200D\u{1F9B3} man_white_haired white_haired_man
\u{1F468}\u200D\u{1F9B2} man_bald bald_man
\u{1F469} woman
\u{1F469}\u200D\u{1F9B0} woman_red_haired red_haired_woman
\u{1F9D1}\u200D\u{1F9B0} person_red_hair red_haired_person
\u{1F469}\u200D\u{1F9B1} woman_curly_haired curly_haired_woman
\u{1F9D1}\u200D\u{1F9B1} person_curly_hair curly_haired_person
\u{1F469}\u200D\u{1F9B3} woman_white_haired white_haired_woman
\u{1F9D1}\u200D\u{1F9B3} person_white_hair white_haired_person
\u{1F469}\u200D\u{1F9B2} woman_bald bald_woman
\u{1F9D1}\u200D\u{1F9B2} person_bald bald_person
\u{1F471}\u200D\u2640\uFE0F blond-haired_woman blond_haired_woman blonde_woman blond-haired-woman
\u{1F471}\u200D\u2642\uFE0F blond-haired_man blond_haired_man blond-haired-man
\u{1F9D3} older_adult older_person
\u{1F474} older_man old_man
\u{1F475} older_woman grandma old_woman
\u{1F64D} person_frowning frowning_person
\u{1F64D}\u200D\u2642\uFE0F man_frowning frowning_man man-frowning
\u{1F64D}\u200D\u2640\uFE0F woman_frowning frowning_woman woman-frowning
\u{1F64E} person_pouting person_with_pouting_face
\u{1F64E}\u200D\u2642\uFE0F man_pouting pouting_man man-pouting
\u{1F64E}\u200D\u2640\uFE0F woman_pouting pouting_woman woman-pouting
\u{1F645} person_gesturing_no no_good
\u{1F645}\u200D\u2642\uFE0F man_gesturing_no ng_man no_good_man man-gesturing-no
\u{1F645}\u200D\u2640\uFE0F woman_gesturing_no ng_woman no_good_woman woman-gesturing-no
\u{1F646} person_gesturing_ok ok_woman ok_person
\u{1F646}\u200D\u2642\uFE0F man_gesturing_ok ok_man man-gesturing-ok
\u{1F646}\u200D\u2640\uFE0F woman_gesturing_ok woman-gesturing-ok
\u{1F481} person_tipping_hand information_desk_person tipping_hand_person
\u{1F481}\u200D\u2642\uFE0F man_tipping_hand sassy_man tipping_hand_man man-tipping-hand
\u{1F481}\u200D\u2640\uFE0F woman_tipping_hand sassy_woman tipping_hand_woman woman-tipping-hand
\u{1F64B} person_raising_hand raising_hand
\u{1F64B}\u200D\u2642\uFE0F man_raising_hand raising_hand_man man-raising-hand
\u{1F64B}\u200D\u2640\uFE0F woman_raising_hand raising_hand_woman woman-raising-hand
\u{1F9CF} deaf_person
\u{1F9CF}\u200D\u2642\uFE0F deaf_man
\u{1F9CF}\u200D\u2640\uFE0F deaf_woman
\u{1F647} person_bowing bow
\u{1F647}\u200D\u2642\uFE0F man_bowing bowing_man man-bowing
\u{1F647}\u200D\u2640\uFE0F woman_bowing bowing_woman woman-bowing
\u{1F926} person_facepalming face_palm facepalm
\u{1F926}\u200D\u2642\uFE0F man_facepalming man-facepalming
\u{1F926}\u200D\u2640\uFE0F woman_facepalming woman-facepalming
\u{1F937} person_shrugging shrug
\u{1F937}\u200D\u2642\uFE0F man_shrugging man-shrugging
\u{1F937}\u200D\u2640\uFE0F woman_shrugging woman-shrugging
\u{1F9D1}\u200D\u2695\uFE0F health_worker
\u{1F468}\u200D\u2695\uFE0F man_health_worker male-doctor
\u{1F469}\u200D\u2695\uFE0F woman_health_worker female-doctor
\u{1F9D1}\u200D\u{1F393} student
\u{1F468}\u200D\u{1F393} man_student male-student
\u{1F469}\u200D\u{1F393} woman_student female-student
\u{1F9D1}\u200D\u{1F3EB} teacher
\u{1F468}\u200D\u{1F3EB} man_teacher male-teacher
\u{1F469}\u200D\u{1F3EB} woman_teacher female-teacher
\u{1F9D1}\u200D\u2696\uFE0F judge
\u{1F468}\u200D\u2696\uFE0F man_judge male-judge
\u{1F469}\u200D\u2696\uFE0F woman_judge female-judge
\u{1F9D1}\u200D\u{1F33E} farmer
\u{1F468}\u200D\u{1F33E} man_farmer male-farmer
\u{1F469}\u200D\u{1F33E} woman_farmer female-farmer
\u{1F9D1}\u200D\u{1F373} cook
\u{1F468}\u200D\u{1F373} man_cook male-cook
\u{1F469}\u200D\u{1F373} woman_cook female-cook
\u{1F9D1}\u200D\u{1F527} mechanic
\u{1F468}\u200D\u{1F527} man_mechanic male-mechanic
\u{1F469}\u200D\u{1F527} woman_mechanic female-mechanic
\u{1F9D1}\u200D\u{1F3ED} factory_worker
\u{1F468}\u200D\u{1F3ED} man_factory_worker male-factory-worker
\u{1F469}\u200D\u{1F3ED} woman_factory_worker female-factory-worker
\u{1F9D1}\u200D\u{1F4BC} office_worker
\u{1F468}\u200D\u{1F4BC} man_office_worker male-office-worker
\u{1F469}\u200D\u{1F4BC} woman_office_worker female-office-worker
\u{1F9D1}\u200D\u{1F52C} scientist
\u{1F468}\u200D\u{1F52C} man_scientist male-scientist
\u{1F469}\u200D\u{1F52C} woman_scientist female-scientist
\u{1F9D1}\u200D\u{1F4BB} technologist
\u{1F468}\u200D\u{1F4BB} man_technologist male-technologist
\u{1F469}\u200D\u{1F4BB} woman_technologist female-technologist
\u{1F9D1}\u200D\u{1F3A4} singer
\u{1F468}\u200D\u{1F3A4} man_singer male-singer
\u{1F469}\u200D\u{1F3A4} woman_singer female-singer
\u{1F9D1}\u200D\u{1F3A8} artist
\u{1F468}\u200D\u{1F3A8} man_artist male-artist
\u{1F469}\u200D\u{1F3A8} woman_artist female-artist
\u{1F9D1}\u200D\u2708\uFE0F pilot
\u{1F468}\u200D\u2708\uFE0F man_pilot male-pilot
\u{1F469}\u200D\u2708\uFE0F woman_pilot female-pilot
\u{1F9D1}\u200D\u{1F680} astronaut
\u{1F468}\u200D\u{1F680} man_astronaut male-astronaut
\u{1F469}\u200D\u{1F680} woman_astronaut female-astronaut
\u{1F9D1}\u200D\u{1F692} firefighter
\u{1F468}\u200D\u{1F692} man_firefighter male-firefighter
\u{1F469}\u200D\u{1F692} woman_firefighter female-firefighter
\u{1F46E} police_officer cop
\u{1F46E}\u200D\u2642\uFE0F man_police_officer policeman male-police-officer
\u{1F46E}\u200D\u2640\uFE0F woman_police_officer policewoman female-police-officer
\u{1F575}\uFE0F detective spy sleuth_or_spy
\u{1F575}\uFE0F\u200D\u2642\uFE0F man_detective male_detective male-detective
\u{1F575}\uFE0F\u200D\u2640\uFE0F woman_detective female_detective female-detective
\u{1F482} guard guardsman
\u{1F482}\u200D\u2642\uFE0F man_guard male-guard
\u{1F482}\u200D\u2640\uFE0F woman_guard guardswoman female-guard
\u{1F977} ninja
\u{1F477} construction_worker
\u{1F477}\u200D\u2642\uFE0F man_construction_worker construction_worker_man male-construction-worker
\u{1F477}\u200D\u2640\uFE0F woman_construction_worker construction_worker_woman female-construction-worker
\u{1FAC5} person_with_crown
\u{1F934} prince
\u{1F478} princess
\u{1F473} person_wearing_turban man_with_turban person_with_turban
\u{1F473}\u200D\u2642\uFE0F man_wearing_turban man-wearing-turban
\u{1F473}\u200D\u2640\uFE0F woman_wearing_turban woman_with_turban woman-wearing-turban
\u{1F472} man_with_chinese_cap man_with_gua_pi_mao
\u{1F9D5} woman_with_headscarf person_with_headscarf
\u{1F935} person_in_tuxedo
\u{1F935}\u200D\u2642\uFE0F man_in_tuxedo
\u{1F935}\u200D\u2640\uFE0F woman_in_tuxedo
\u{1F470} person_with_veil
\u{1F470}\u200D\u2642\uFE0F man_with_veil
\u{1F470}\u200D\u2640\uFE0F woman_with_veil bride_with_veil
\u{1F930} pregnant_woman expecting_woman
\u{1FAC3} pregnant_man
\u{1FAC4} pregnant_person
\u{1F931} breast_feeding breast-feeding
\u{1F469}\u200D\u{1F37C} woman_feeding_baby
\u{1F468}\u200D\u{1F37C} man_feeding_baby
\u{1F9D1}\u200D\u{1F37C} person_feeding_baby
\u{1F47C} angel baby_angel
\u{1F385} santa santa_claus
\u{1F936} mrs_claus mother_christmas
\u{1F9D1}\u200D\u{1F384} mx_claus
\u{1F9B8} superhero
\u{1F9B8}\u200D\u2642\uFE0F man_superhero superhero_man male_superhero
\u{1F9B8}\u200D\u2640\uFE0F woman_superhero superhero_woman female_superhero
\u{1F9B9} supervillain
\u{1F9B9}\u200D\u2642\uFE0F man_supervillain supervillain_man male_supervillain
\u{1F9B9}\u200D\u2640\uFE0F woman_supervillain supervillain_woman female_supervillain
\u{1F9D9} mage
\u{1F9D9}\u200D\u2642\uFE0F man_mage mage_man male_mage
\u{1F9D9}\u200D\u2640\uFE0F woman_mage mage_woman female_mage
\u{1F9DA} fairy
\u{1F9DA}\u200D\u2642\uFE0F man_fairy fairy_man male_fairy
\u{1F9DA}\u200D\u2640\uFE0F woman_fairy fairy_woman female_fairy
\u{1F9DB} vampire
\u{1F9DB}\u200D\u2642\uFE0F man_vampire vampire_man male_vampire
\u{1F9DB}\u200D\u2640\uFE0F woman_vampire vampire_woman female_vampire
\u{1F9DC} merperson
\u{1F9DC}\u200D\u2642\uFE0F merman
\u{1F9DC}\u200D\u2640\uFE0F mermaid
\u{1F9DD} elf
\u{1F9DD}\u200D\u2642\uFE0F man_elf elf_man male_elf
\u{1F9DD}\u200D\u2640\uFE0F woman_elf elf_woman female_elf
\u{1F9DE} genie
\u{1F9DE}\u200D\u2642\uFE0F man_genie genie_man male_genie
\u{1F9DE}\u200D\u2640\uFE0F woman_genie genie_woman female_genie
\u{1F9DF} zombie
\u{1F9DF}\u200D\u2642\uFE0F man_zombie zombie_man male_zombie
\u{1F9DF}\u200D\u2640\uFE0F woman_zombie zombie_woman female_zombie
\u{1F9CC} troll
\u{1F486} person_getting_massage massage
\u{1F486}\u200D\u2642\uFE0F man_getting_face_massage massage_man man-getting-massage
\u{1F486}\u200D\u2640\uFE0F woman_getting_face_massage massage_woman woman-getting-massage
\u{1F487} person_getting_haircut haircut
\u{1F487}\u200D\u2642\uFE0F man_getting_haircut haircut_man man-getting-haircut
\u{1F487}\u200D\u2640\uFE0F woman_getting_haircut haircut_woman woman-getting-haircut
\u{1F6B6} person_walking walking
\u{1F6B6}\u200D\u2642\uFE0F man_walking walking_man man-walking
\u{1F6B6}\u200D\u2640\uFE0F woman_walking walking_woman woman-walking
\u{1F6B6}\u200D\u27A1\uFE0F person_walking_facing_right
\u{1F6B6}\u200D\u2640\uFE0F\u200D\u27A1\uFE0F woman_walking_facing_right
\u{1F6B6}\u200D\u2642\uFE0F\u200D\u27A1\uFE0F man_walking_facing_right
\u{1F9CD} person_standing standing_person
\u{1F9CD}\u200D\u2642\uFE0F man_standing standing_man
\u{1F9CD}\u200D\u2640\uFE0F woman_standing standing_woman
\u{1F9CE} person_kneeling kneeling_person
\u{1F9CE}\u200D\u2642\uFE0F man_kneeling kneeling_man
\u{1F9CE}\u200D\u2640\uFE0F woman_kneeling kneeling_woman
\u{1F9CE}\u200D\u27A1\uFE0F person_kneeling_facing_right
\u{1F9CE}\u200D\u2640\uFE0F\u200D\u27A1\uFE0F woman_kneeling_facing_right
\u{1F9CE}\u200D\u2642\uFE0F\u200D\u27A1\uFE0F man_kneeling_facing_right
\u{1F9D1}\u200D\u{1F9AF} person_with_probing_cane
\u{1F9D1}\u200D\u{1F9AF}\u200D\u27A1\uFE0F person_with_white_cane_facing_right
\u{1F468}\u200D\u{1F9AF} man_with_probing_cane
\u{1F468}\u200D\u{1F9AF}\u200D\u27A1\uFE0F man_with_white_cane_facing_right
\u{1F469}\u200D\u{1F9AF} woman_with_probing_cane
\u{1F469}\u200D\u{1F9AF}\u200D\u27A1\uFE0F woman_with_white_cane_facing_right
\u{1F9D1}\u200D\u{1F9BC} person_in_motorized_wheelchair
\u{1F9D1}\u200D\u{1F9BC}\u200D\u27A1\uFE0F person_in_motorized_wheelchair_facing_right
\u{1F468}\u200D\u{1F9BC} man_in_motorized_wheelchair
\u{1F468}\u200D\u{1F9BC}\u200D\u27A1\uFE0F man_in_motorized_wheelchair_facing_right
\u{1F469}\u200D\u{1F9BC} woman_in_motorized_wheelchair
\u{1F469}\u200D\u{1F9BC}\u200D\u27A1\uFE0F woman_in_motorized_wheelchair_facing_right
\u{1F9D1}\u200D\u{1F9BD} person_in_manual_wheelchair
\u{1F9D1}\u200D\u{1F9BD}\u200D\u27A1\uFE0F person_in_manual_wheelchair_facing_right
\u{1F468}\u200D\u{1F9BD} man_in_manual_wheelchair
\u{1F468}\u200D\u{1F9BD}\u200D\u27A1\uFE0F man_in_manual_wheelchair_facing_right
\u{1F469}\u200D\u{1F9BD} woman_in_manual_wheelchair
\u{1F469}\u200D\u{1F9BD}\u200D\u27A1\uFE0F woman_in_manual_wheelchair_facing_right
\u{1F3C3} person_running runner running
\u{1F3C3}\u200D\u2642\uFE0F man_running running_man man-running
\u{1F3C3}\u200D\u2640\uFE0F woman_running running_woman woman-running
\u{1F3C3}\u200D\u27A1\uFE0F person_running_facing_right
\u{1F3C3}\u200D\u2640\uFE0F\u200D\u27A1\uFE0F woman_running_facing_right
\u{1F3C3}\u200D\u2642\uFE0F\u200D\u27A1\uFE0F man_running_facing_right
\u{1F483} dancer woman_dancing
\u{1F57A} man_dancing male_dancer
\u{1F574}\uFE0F levitate man_in_business_suit_levitating business_suit_levitating
\u{1F46F} people_with_bunny_ears_partying dancers
\u{1F46F}\u200D\u2642\uFE0F men_with_bunny_ears_partying dancing_men men-with-bunny-ears-partying man-with-bunny-ears-partying
\u{1F46F}\u200D\u2640\uFE0F women_with_bunny_ears_partying dancing_women women-with-bunny-ears-partying woman-with-bunny-ears-partying
\u{1F9D6} person_in_steamy_room sauna_person
\u{1F9D6}\u200D\u2642\uFE0F man_in_steamy_room sauna_man
\u{1F9D6}\u200D\u2640\uFE0F woman_in_steamy_room sauna_woman
\u{1F9D7} person_climbing climbing
\u{1F9D7}\u200D\u2642\uFE0F man_climbing climbing_man
\u{1F9D7}\u200D\u2640\uFE0F woman_climbing climbing_woman
\u{1F93A} person_fencing fencer fencing
\u{1F3C7} horse_racing
\u26F7\uFE0F skier
\u{1F3C2} snowboarder
\u{1F3CC}\uFE0F person_golfing golfer golfing
\u{1F3CC}\uFE0F\u200D\u2642\uFE0F man_golfing golfing_man man-golfing
\u{1F3CC}\uFE0F\u200D\u2640\uFE0F woman_golfing golfing_woman woman-golfing
\u{1F3C4} person_surfing surfer
\u{1F3C4}\u200D\u2642\uFE0F man_surfing surfing_man man-surfing
\u{1F3C4}\u200D\u2640\uFE0F woman_surfing surfing_woman woman-surfing
\u{1F6A3} person_rowing_boat rowboat
\u{1F6A3}\u200D\u2642\uFE0F man_rowing_boat rowing_man man-rowing-boat
\u{1F6A3}\u200D\u2640\uFE0F woman_rowing_boat rowing_woman woman-rowing-boat
\u{1F3CA} person_swimming swimmer
\u{1F3CA}\u200D\u2642\uFE0F man_swimming swimming_man man-swimming
\u{1F3CA}\u200D\u2640\uFE0F woman_swimming swimming_woman woman-swimming
\u26F9\uFE0F person_bouncing_ball basketball_player person_with_ball bouncing_ball_person
\u26F9\uFE0F\u200D\u2642\uFE0F man_bouncing_ball basketball_man bouncing_ball_man man-bouncing-ball
\u26F9\uFE0F\u200D\u2640\uFE0F woman_bouncing_ball basketball_woman bouncing_ball_woman woman-bouncing-ball
\u{1F3CB}\uFE0F person_lifting_weights lifter weight_lifter weight_lifting
\u{1F3CB}\uFE0F\u200D\u2642\uFE0F man_lifting_weights weight_lifting_man man-lifting-weights
\u{1F3CB}\uFE0F\u200D\u2640\uFE0F woman_lifting_weights weight_lifting_woman woman-lifting-weights
\u{1F6B4} person_biking bicyclist
\u{1F6B4}\u200D\u2642\uFE0F man_biking biking_man man-biking
\u{1F6B4}\u200D\u2640\uFE0F woman_biking biking_woman woman-biking
\u{1F6B5} person_mountain_biking mountain_bicyclist
\u{1F6B5}\u200D\u2642\uFE0F man_mountain_biking mountain_biking_man man-mountain-biking
\u{1F6B5}\u200D\u2640\uFE0F woman_mountain_biking mountain_biking_woman woman-mountain-biking
\u{1F938} person_doing_cartwheel cartwheel cartwheeling
\u{1F938}\u200D\u2642\uFE0F man_cartwheeling man-cartwheeling
\u{1F938}\u200D\u2640\uFE0F woman_cartwheeling woman-cartwheeling
\u{1F93C} people_wrestling wrestlers wrestling
\u{1F93C}\u200D\u2642\uFE0F men_wrestling man-wrestling
\u{1F93C}\u200D\u2640\uFE0F women_wrestling woman-wrestling
\u{1F93D} person_playing_water_polo water_polo
\u{1F93D}\u200D\u2642\uFE0F man_playing_water_polo man-playing-water-polo
\u{1F93D}\u200D\u2640\uFE0F woman_playing_water_polo woman-playing-water-polo
\u{1F93E} person_playing_handball handball handball_person
\u{1F93E}\u200D\u2642\uFE0F man_playing_handball man-playing-handball
\u{1F93E}\u200D\u2640\uFE0F woman_playing_handball woman-playing-handball
\u{1F939} person_juggling juggling juggler juggling_person
\u{1F939}\u200D\u2642\uFE0F man_juggling man-juggling
\u{1F939}\u200D\u2640\uFE0F woman_juggling woman-juggling
\u{1F9D8} person_in_lotus_position lotus_position
\u{1F9D8}\u200D\u2642\uFE0F man_in_lotus_position lotus_position_man
\u{1F9D8}\u200D\u2640\uFE0F woman_in_lotus_position lotus_position_woman
\u{1F6C0} bath
\u{1F6CC} sleeping_accommodation person_in_bed sleeping_bed
\u{1F9D1}\u200D\u{1F91D}\u200D\u{1F9D1} people_holding_hands
\u{1F46D} two_women_holding_hands women_holding_hands
\u{1F46B} couple man_and_woman_holding_hands woman_and_man_holding_hands
\u{1F46C} two_men_holding_hands men_holding_hands
\u{1F48F} couplekiss
\u{1F469}\u200D\u2764\uFE0F\u200D\u{1F48B}\u200D\u{1F468} kiss_woman_man couplekiss_man_woman woman-kiss-man
\u{1F468}\u200D\u2764\uFE0F\u200D\u{1F48B}\u200D\u{1F468} kiss_mm couplekiss_mm kiss_man_man couplekiss_man_man man-kiss-man
\u{1F469}\u200D\u2764\uFE0F\u200D\u{1F48B}\u200D\u{1F469} kiss_ww couplekiss_ww couplekiss_woman_woman woman-kiss-woman
\u{1F491} couple_with_heart
\u{1F469}\u200D\u2764\uFE0F\u200D\u{1F468} couple_with_heart_woman_man woman-heart-man
\u{1F468}\u200D\u2764\uFE0F\u200D\u{1F468} couple_mm couple_with_heart_mm couple_with_heart_man_man man-heart-man
\u{1F469}\u200D\u2764\uFE0F\u200D\u{1F469} couple_ww couple_with_heart_ww couple_with_heart_woman_woman woman-heart-woman
\u{1F468}\u200D\u{1F469}\u200D\u{1F466} family_man_woman_boy man-woman-boy
\u{1F468}\u200D\u{1F469}\u200D\u{1F467} family_mwg family_man_woman_girl man-woman-girl
\u{1F468}\u200D\u{1F469}\u200D\u{1F467}\u200D\u{1F466} family_mwgb family_man_woman_girl_boy man-woman-girl-boy
\u{1F468}\u200D\u{1F469}\u200D\u{1F466}\u200D\u{1F466} family_mwbb family_man_woman_boy_boy man-woman-boy-boy
\u{1F468}\u200D\u{1F469}\u200D\u{1F467}\u200D\u{1F467} family_mwgg family_man_woman_girl_girl man-woman-girl-girl
\u{1F468}\u200D\u{1F468}\u200D\u{1F466} family_mmb family_man_man_boy man-man-boy
\u{1F468}\u200D\u{1F468}\u200D\u{1F467} family_mmg family_man_man_girl man-man-girl
\u{1F468}\u200D\u{1F468}\u200D\u{1F467}\u200D\u{1F466} family_mmgb family_man_man_girl_boy man-man-girl-boy
\u{1F468}\u200D\u{1F468}\u200D\u{1F466}\u200D\u{1F466} family_mmbb family_man_man_boy_boy man-man-boy-boy
\u{1F468}\u200D\u{1F468}\u200D\u{1F467}\u200D\u{1F467} family_mmgg family_man_man_girl_girl man-man-girl-girl
\u{1F469}\u200D\u{1F469}\u200D\u{1F466} family_wwb family_woman_woman_boy woman-woman-boy
\u{1F469}\u200D\u{1F469}\u200D\u{1F467} family_wwg family_woman_woman_girl woman-woman-girl
\u{1F469}\u200D\u{1F469}\u200D\u{1F467}\u200D\u{1F466} family_wwgb family_woman_woman_girl_boy woman-woman-girl-boy
\u{1F469}\u200D\u{1F469}\u200D\u{1F466}\u200D\u{1F466} family_wwbb family_woman_woman_boy_boy woman-woman-boy-boy
\u{1F469}\u200D\u{1F469}\u200D\u{1F467}\u200D\u{1F467} family_wwgg family_woman_woman_girl_girl woman-woman-girl-girl
\u{1F468}\u200D\u{1F466} family_man_boy man-boy
\u{1F468}\u200D\u{1F466}\u200D\u{1F466} family_man_boy_boy man-boy-boy
\u{1F468}\u200D\u{1F467} family_man_girl man-girl
\u{1F468}\u200D\u{1F467}\u200D\u{1F466} family_man_girl_boy man-girl-boy
\u{1F468}\u200D\u{1F467}\u200D\u{1F467} family_man_girl_girl man-girl-girl
\u{1F469}\u200D\u{1F466} family_woman_boy woman-boy
\u{1F469}\u200D\u{1F466}\u200D\u{1F466} family_woman_boy_boy woman-boy-boy
\u{1F469}\u200D\u{1F467} family_woman_girl woman-girl
\u{1F469}\u200D\u{1F467}\u200D\u{1F466} family_woman_girl_boy woman-girl-boy
\u{1F469}\u200D\u{1F467}\u200D\u{1F467} family_woman_girl_girl woman-girl-girl
\u{1F5E3}\uFE0F speaking_head speaking_head_in_silhouette
\u{1F464} bust_in_silhouette
\u{1F465} busts_in_silhouette
\u{1FAC2} people_hugging
\u{1F46A} family
\u{1F9D1}\u200D\u{1F9D1}\u200D\u{1F9D2} family_adult_adult_child
\u{1F9D1}\u200D\u{1F9D1}\u200D\u{1F9D2}\u200D\u{1F9D2} family_adult_adult_child_child
\u{1F9D1}\u200D\u{1F9D2} family_adult_child
\u{1F9D1}\u200D\u{1F9D2}\u200D\u{1F9D2} family_adult_child_child
\u{1F463} footprints
\u{1FAC6} fingerprint
\u{1F3FB} tone1 skin-tone-2
\u{1F3FC} tone2 skin-tone-3
\u{1F3FD} tone3 skin-tone-4
\u{1F3FE} tone4 skin-tone-5
\u{1F3FF} tone5 skin-tone-6
\u{1F9B0} red_haired red_hair
\u{1F9B1} curly_haired curly_hair
\u{1F9B3} white_haired white_hair
\u{1F9B2} bald
\u{1F435} monkey_face
\u{1F412} monkey
\u{1F98D} gorilla
\u{1F9A7} orangutan
\u{1F436} dog dog_face
\u{1F415} dog2
\u{1F9AE} guide_dog
\u{1F415}\u200D\u{1F9BA} service_dog
\u{1F429} poodle
\u{1F43A} wolf
\u{1F98A} fox fox_face
\u{1F99D} raccoon
\u{1F431} cat cat_face
\u{1F408} cat2
\u{1F408}\u200D\u2B1B black_cat
\u{1F981} lion_face lion
\u{1F42F} tiger tiger_face
\u{1F405} tiger2
\u{1F406} leopard
\u{1F434} horse horse_face
\u{1FACE} moose
\u{1FACF} donkey
\u{1F40E} racehorse
\u{1F984} unicorn unicorn_face
\u{1F993} zebra zebra_face
\u{1F98C} deer
\u{1F9AC} bison
\u{1F42E} cow cow_face
\u{1F402} ox
\u{1F403} water_buffalo
\u{1F404} cow2
\u{1F437} pig pig_face
\u{1F416} pig2
\u{1F417} boar
\u{1F43D} pig_nose
\u{1F40F} ram
\u{1F411} sheep ewe
\u{1F410} goat
\u{1F42A} dromedary_camel
\u{1F42B} camel
\u{1F999} llama
\u{1F992} giraffe giraffe_face
\u{1F418} elephant
\u{1F9A3} mammoth
\u{1F98F} rhino rhinoceros
\u{1F99B} hippopotamus
\u{1F42D} mouse mouse_face
\u{1F401} mouse2
\u{1F400} rat
\u{1F439} hamster
\u{1F430} rabbit rabbit_face
\u{1F407} rabbit2
\u{1F43F}\uFE0F chipmunk
\u{1F9AB} beaver
\u{1F994} hedgehog
\u{1F987} bat
\u{1F43B} bear
\u{1F43B}\u200D\u2744\uFE0F polar_bear
\u{1F428} koala
\u{1F43C} panda_face panda
\u{1F9A5} sloth
\u{1F9A6} otter
\u{1F9A8} skunk
\u{1F998} kangaroo
\u{1F9A1} badger
\u{1F43E} feet paw_prints
\u{1F983} turkey
\u{1F414} chicken
\u{1F413} rooster
\u{1F423} hatching_chick
\u{1F424} baby_chick
\u{1F425} hatched_chick
\u{1F426} bird
\u{1F427} penguin
\u{1F54A}\uFE0F dove dove_of_peace
\u{1F985} eagle
\u{1F986} duck
\u{1F9A2} swan
\u{1F989} owl
\u{1F9A4} dodo
\u{1FAB6} feather
\u{1F9A9} flamingo
\u{1F99A} peacock
\u{1F99C} parrot
\u{1FABD} wing
\u{1F426}\u200D\u2B1B black_bird
\u{1FABF} goose
\u{1F426}\u200D\u{1F525} phoenix
\u{1F438} frog
\u{1F40A} crocodile
\u{1F422} turtle
\u{1F98E} lizard
\u{1F40D} snake
\u{1F432} dragon_face
\u{1F409} dragon
\u{1F995} sauropod
\u{1F996} t_rex t-rex
\u{1F433} whale
\u{1F40B} whale2
\u{1F42C} dolphin flipper
\u{1F9AD} seal
\u{1F41F} fish
\u{1F420} tropical_fish
\u{1F421} blowfish
\u{1F988} shark
\u{1F419} octopus
\u{1F41A} shell spiral_shell
\u{1FAB8} coral
\u{1FABC} jellyfish
\u{1F980} crab
\u{1F99E} lobster
\u{1F990} shrimp
\u{1F991} squid
\u{1F9AA} oyster
\u{1F40C} snail
\u{1F98B} butterfly
\u{1F41B} bug
\u{1F41C} ant
\u{1F41D} bee honeybee
\u{1FAB2} beetle
\u{1F41E} lady_beetle ladybug
\u{1F997} cricket
\u{1FAB3} cockroach
\u{1F577}\uFE0F spider
\u{1F578}\uFE0F spider_web
\u{1F982} scorpion
\u{1F99F} mosquito
\u{1FAB0} fly
\u{1FAB1} worm
\u{1F9A0} microbe
\u{1F490} bouquet
\u{1F338} cherry_blossom
\u{1F4AE} white_flower
\u{1FAB7} lotus
\u{1F3F5}\uFE0F rosette
\u{1F339} rose
\u{1F940} wilted_rose wilted_flower
\u{1F33A} hibiscus
\u{1F33B} sunflower
\u{1F33C} blossom
\u{1F337} tulip
\u{1FABB} hyacinth
\u{1F331} seedling
\u{1FAB4} potted_plant
\u{1F332} evergreen_tree
\u{1F333} deciduous_tree
\u{1F334} palm_tree
\u{1F335} cactus
\u{1F33E} ear_of_rice sheaf_of_rice
\u{1F33F} herb
\u2618\uFE0F shamrock
\u{1F340} four_leaf_clover
\u{1F341} maple_leaf
\u{1F342} fallen_leaf
\u{1F343} leaves
\u{1FAB9} empty_nest
\u{1FABA} nest_with_eggs
\u{1F344} mushroom
\u{1FABE} leafless_tree
\u{1F347} grapes
\u{1F348} melon
\u{1F349} watermelon
\u{1F34A} tangerine mandarin orange
\u{1F34B} lemon
\u{1F34B}\u200D\u{1F7E9} lime
\u{1F34C} banana
\u{1F34D} pineapple
\u{1F96D} mango
\u{1F34E} apple red_apple
\u{1F34F} green_apple
\u{1F350} pear
\u{1F351} peach
\u{1F352} cherries
\u{1F353} strawberry
\u{1FAD0} blueberries
\u{1F95D} kiwi kiwifruit kiwi_fruit
\u{1F345} tomato
\u{1FAD2} olive
\u{1F965} coconut
\u{1F951} avocado
\u{1F346} eggplant
\u{1F954} potato
\u{1F955} carrot
\u{1F33D} corn ear_of_corn
\u{1F336}\uFE0F hot_pepper
\u{1FAD1} bell_pepper
\u{1F952} cucumber
\u{1F96C} leafy_green
\u{1F966} broccoli
\u{1F9C4} garlic
\u{1F9C5} onion
\u{1F95C} peanuts shelled_peanut
\u{1FAD8} beans
\u{1F330} chestnut
\u{1FADA} ginger_root
\u{1FADB} pea_pod
\u{1F344}\u200D\u{1F7EB} brown_mushroom
\u{1FADC} root_vegetable
\u{1F35E} bread
\u{1F950} croissant
\u{1F956} french_bread baguette_bread
\u{1FAD3} flatbread
\u{1F968} pretzel
\u{1F96F} bagel
\u{1F95E} pancakes
\u{1F9C7} waffle
\u{1F9C0} cheese cheese_wedge
\u{1F356} meat_on_bone
\u{1F357} poultry_leg
\u{1F969} cut_of_meat
\u{1F953} bacon
\u{1F354} hamburger
\u{1F35F} fries french_fries
\u{1F355} pizza
\u{1F32D} hotdog hot_dog
\u{1F96A} sandwich
\u{1F32E} taco
\u{1F32F} burrito
\u{1FAD4} tamale
\u{1F959} stuffed_flatbread stuffed_pita
\u{1F9C6} falafel
\u{1F95A} egg
\u{1F373} cooking fried_egg
\u{1F958} shallow_pan_of_food paella
\u{1F372} stew pot_of_food
\u{1FAD5} fondue
\u{1F963} bowl_with_spoon
\u{1F957} salad green_salad
\u{1F37F} popcorn
\u{1F9C8} butter
\u{1F9C2} salt
\u{1F96B} canned_food
\u{1F371} bento bento_box
\u{1F358} rice_cracker
\u{1F359} rice_ball
\u{1F35A} rice cooked_rice
\u{1F35B} curry curry_rice
\u{1F35C} ramen steaming_bowl
\u{1F35D} spaghetti
\u{1F360} sweet_potato
\u{1F362} oden
\u{1F363} sushi
\u{1F364} fried_shrimp
\u{1F365} fish_cake
\u{1F96E} moon_cake
\u{1F361} dango
\u{1F95F} dumpling
\u{1F960} fortune_cookie
\u{1F961} takeout_box
\u{1F366} icecream
\u{1F367} shaved_ice
\u{1F368} ice_cream
\u{1F369} doughnut
\u{1F36A} cookie
\u{1F382} birthday birthday_cake
\u{1F370} cake shortcake
\u{1F9C1} cupcake
\u{1F967} pie
\u{1F36B} chocolate_bar
\u{1F36C} candy
\u{1F36D} lollipop
\u{1F36E} custard pudding flan
\u{1F36F} honey_pot
\u{1F37C} baby_bottle
\u{1F95B} milk glass_of_milk milk_glass
\u2615 coffee hot_beverage
\u{1FAD6} teapot
\u{1F375} tea
\u{1F376} sake
\u{1F37E} champagne bottle_with_popping_cork
\u{1F377} wine_glass
\u{1F378} cocktail
\u{1F379} tropical_drink
\u{1F37A} beer beer_mug
\u{1F37B} beers
\u{1F942} champagne_glass clinking_glass clinking_glasses
\u{1F943} tumbler_glass whisky
\u{1FAD7} pouring_liquid
\u{1F964} cup_with_straw
\u{1F9CB} bubble_tea
\u{1F9C3} beverage_box
\u{1F9C9} mate mate_drink
\u{1F9CA} ice_cube
\u{1F962} chopsticks
\u{1F37D}\uFE0F fork_knife_plate fork_and_knife_with_plate plate_with_cutlery knife_fork_plate
\u{1F374} fork_and_knife
\u{1F944} spoon
\u{1F52A} knife kitchen_knife hocho
\u{1FAD9} jar
\u{1F3FA} amphora
\u{1F30D} earth_africa
\u{1F30E} earth_americas
\u{1F30F} earth_asia
\u{1F310} globe_with_meridians
\u{1F5FA}\uFE0F map world_map
\u{1F5FE} japan map_of_japan
\u{1F9ED} compass
\u{1F3D4}\uFE0F mountain_snow snow_capped_mountain
\u26F0\uFE0F mountain
\u{1F30B} volcano
\u{1F5FB} mount_fuji
\u{1F3D5}\uFE0F camping
\u{1F3D6}\uFE0F beach beach_with_umbrella
\u{1F3DC}\uFE0F desert
\u{1F3DD}\uFE0F island desert_island
\u{1F3DE}\uFE0F park national_park
\u{1F3DF}\uFE0F stadium
\u{1F3DB}\uFE0F classical_building
\u{1F3D7}\uFE0F construction_site building_construction
\u{1F9F1} bricks brick
\u{1FAA8} rock
\u{1FAB5} wood
\u{1F6D6} hut
\u{1F3D8}\uFE0F homes house_buildings houses
\u{1F3DA}\uFE0F house_abandoned derelict_house_building derelict_house
\u{1F3E0} house
\u{1F3E1} house_with_garden
\u{1F3E2} office
\u{1F3E3} post_office
\u{1F3E4} european_post_office
\u{1F3E5} hospital
\u{1F3E6} bank
\u{1F3E8} hotel
\u{1F3E9} love_hotel
\u{1F3EA} convenience_store
\u{1F3EB} school
\u{1F3EC} department_store
\u{1F3ED} factory
\u{1F3EF} japanese_castle
\u{1F3F0} european_castle castle
\u{1F492} wedding
\u{1F5FC} tokyo_tower
\u{1F5FD} statue_of_liberty
\u26EA church
\u{1F54C} mosque
\u{1F6D5} hindu_temple
\u{1F54D} synagogue
\u26E9\uFE0F shinto_shrine
\u{1F54B} kaaba
\u26F2 fountain
\u26FA tent
\u{1F301} foggy
\u{1F303} night_with_stars
\u{1F3D9}\uFE0F cityscape
\u{1F304} sunrise_over_mountains
\u{1F305} sunrise
\u{1F306} city_dusk
\u{1F307} city_sunset city_sunrise sunset
\u{1F309} bridge_at_night
\u2668\uFE0F hotsprings hot_springs
\u{1F3A0} carousel_horse
\u{1F6DD} playground_slide
\u{1F3A1} ferris_wheel
\u{1F3A2} roller_coaster
\u{1F488} barber barber_pole
\u{1F3AA} circus_tent
\u{1F682} steam_locomotive locomotive
\u{1F683} railway_car
\u{1F684} bullettrain_side
\u{1F685} bullettrain_front bullet_train
\u{1F686} train2
\u{1F687} metro
\u{1F688} light_rail
\u{1F689} station
\u{1F68A} tram
\u{1F69D} monorail
\u{1F69E} mountain_railway
\u{1F68B} train tram_car
\u{1F68C} bus
\u{1F68D} oncoming_bus
\u{1F68E} trolleybus
\u{1F690} minibus
\u{1F691} ambulance
\u{1F692} fire_engine
\u{1F693} police_car
\u{1F694} oncoming_police_car
\u{1F695} taxi
\u{1F696} oncoming_taxi
\u{1F697} red_car automobile car
\u{1F698} oncoming_automobile
\u{1F699} blue_car
\u{1F6FB} pickup_truck
\u{1F69A} truck
\u{1F69B} articulated_lorry
\u{1F69C} tractor
\u{1F3CE}\uFE0F race_car racing_car
\u{1F3CD}\uFE0F motorcycle racing_motorcycle
\u{1F6F5} motor_scooter motorbike
\u{1F9BD} manual_wheelchair
\u{1F9BC} motorized_wheelchair
\u{1F6FA} auto_rickshaw
\u{1F6B2} bike bicycle
\u{1F6F4} scooter kick_scooter
\u{1F6F9} skateboard
\u{1F6FC} roller_skate
\u{1F68F} busstop bus_stop
\u{1F6E3}\uFE0F motorway
\u{1F6E4}\uFE0F railway_track railroad_track
\u{1F6E2}\uFE0F oil oil_drum
\u26FD fuelpump fuel_pump
\u{1F6DE} wheel
\u{1F6A8} rotating_light
\u{1F6A5} traffic_light
\u{1F6A6} vertical_traffic_light
\u{1F6D1} octagonal_sign stop_sign
\u{1F6A7} construction
\u2693 anchor
\u{1F6DF} ring_buoy
\u26F5 sailboat boat
\u{1F6F6} canoe kayak
\u{1F6A4} speedboat
\u{1F6F3}\uFE0F cruise_ship passenger_ship
\u26F4\uFE0F ferry
\u{1F6E5}\uFE0F motorboat motor_boat
\u{1F6A2} ship
\u2708\uFE0F airplane
\u{1F6E9}\uFE0F airplane_small small_airplane
\u{1F6EB} airplane_departure flight_departure
\u{1F6EC} airplane_arriving flight_arrival
\u{1FA82} parachute
\u{1F4BA} seat
\u{1F681} helicopter
\u{1F69F} suspension_railway
\u{1F6A0} mountain_cableway
\u{1F6A1} aerial_tramway
\u{1F6F0}\uFE0F satellite_orbital artificial_satellite
\u{1F680} rocket
\u{1F6F8} flying_saucer
\u{1F6CE}\uFE0F bellhop bellhop_bell
\u{1F9F3} luggage
\u231B hourglass
\u23F3 hourglass_flowing_sand
\u231A watch
\u23F0 alarm_clock
\u23F1\uFE0F stopwatch
\u23F2\uFE0F timer timer_clock
\u{1F570}\uFE0F clock mantlepiece_clock mantelpiece_clock
\u{1F55B} clock12 twelve_oclock
\u{1F567} clock1230 twelve_thirty
\u{1F550} clock1 one_oclock
\u{1F55C} clock130 one_thirty
\u{1F551} clock2 two_oclock
\u{1F55D} clock230 two_thirty
\u{1F552} clock3 three_oclock
\u{1F55E} clock330 three_thirty
\u{1F553} clock4 four_oclock
\u{1F55F} clock430 four_thirty
\u{1F554} clock5 five_oclock
\u{1F560} clock530 five_thirty
\u{1F555} clock6 six_oclock
\u{1F561} clock630 six_thirty
\u{1F556} clock7 seven_oclock
\u{1F562} clock730 seven_thirty
\u{1F557} clock8 eight_oclock
\u{1F563} clock830 eight_thirty
\u{1F558} clock9 nine_oclock
\u{1F564} clock930 nine_thirty
\u{1F559} clock10 ten_oclock
\u{1F565} clock1030 ten_thirty
\u{1F55A} clock11 eleven_oclock
\u{1F566} clock1130 eleven_thirty
\u{1F311} new_moon
\u{1F312} waxing_crescent_moon
\u{1F313} first_quarter_moon
\u{1F314} waxing_gibbous_moon moon
\u{1F315} full_moon
\u{1F316} waning_gibbous_moon
\u{1F317} last_quarter_moon
\u{1F318} waning_crescent_moon
\u{1F319} crescent_moon
\u{1F31A} new_moon_with_face new_moon_face
\u{1F31B} first_quarter_moon_with_face
\u{1F31C} last_quarter_moon_with_face
\u{1F321}\uFE0F thermometer
\u2600\uFE0F sunny sun
\u{1F31D} full_moon_with_face
\u{1F31E} sun_with_face
\u{1FA90} ringed_planet
\u2B50 star
\u{1F31F} star2 glowing_star
\u{1F320} stars shooting_star
\u{1F30C} milky_way
\u2601\uFE0F cloud
\u26C5 partly_sunny
\u26C8\uFE0F thunder_cloud_rain thunder_cloud_and_rain cloud_with_lightning_and_rain
\u{1F324}\uFE0F white_sun_small_cloud white_sun_with_small_cloud sun_behind_small_cloud mostly_sunny sun_small_cloud
\u{1F325}\uFE0F white_sun_cloud white_sun_behind_cloud sun_behind_large_cloud barely_sunny sun_behind_cloud
\u{1F326}\uFE0F white_sun_rain_cloud white_sun_behind_cloud_with_rain sun_behind_rain_cloud partly_sunny_rain
\u{1F327}\uFE0F cloud_rain cloud_with_rain rain_cloud
\u{1F328}\uFE0F cloud_snow cloud_with_snow snow_cloud
\u{1F329}\uFE0F cloud_lightning cloud_with_lightning lightning lightning_cloud
\u{1F32A}\uFE0F cloud_tornado cloud_with_tornado tornado tornado_cloud
\u{1F32B}\uFE0F fog
\u{1F32C}\uFE0F wind_blowing_face wind_face
\u{1F300} cyclone
\u{1F308} rainbow
\u{1F302} closed_umbrella
\u2602\uFE0F umbrella2 open_umbrella
\u2614 umbrella umbrella_with_rain_drops
\u26F1\uFE0F beach_umbrella umbrella_on_ground parasol_on_ground
\u26A1 zap high_voltage
\u2744\uFE0F snowflake
\u2603\uFE0F snowman2 snowman_with_snow
\u26C4 snowman snowman_without_snow
\u2604\uFE0F comet
\u{1F525} fire flame
\u{1F4A7} droplet
\u{1F30A} ocean water_wave
\u{1F383} jack_o_lantern
\u{1F384} christmas_tree
\u{1F386} fireworks
\u{1F387} sparkler
\u{1F9E8} firecracker
\u2728 sparkles
\u{1F388} balloon
\u{1F389} tada party_popper
\u{1F38A} confetti_ball
\u{1F38B} tanabata_tree
\u{1F38D} bamboo
\u{1F38E} dolls
\u{1F38F} flags carp_streamer
\u{1F390} wind_chime
\u{1F391} rice_scene
\u{1F9E7} red_envelope
\u{1F380} ribbon
\u{1F381} gift wrapped_gift
\u{1F397}\uFE0F reminder_ribbon
\u{1F39F}\uFE0F tickets admission_tickets
\u{1F3AB} ticket
\u{1F396}\uFE0F military_medal medal_military
\u{1F3C6} trophy
\u{1F3C5} medal sports_medal medal_sports
\u{1F947} first_place first_place_medal 1st_place_medal
\u{1F948} second_place second_place_medal 2nd_place_medal
\u{1F949} third_place third_place_medal 3rd_place_medal
\u26BD soccer soccer_ball
\u26BE baseball
\u{1F94E} softball
\u{1F3C0} basketball
\u{1F3D0} volleyball
\u{1F3C8} football
\u{1F3C9} rugby_football
\u{1F3BE} tennis
\u{1F94F} flying_disc
\u{1F3B3} bowling
\u{1F3CF} cricket_game cricket_bat_ball cricket_bat_and_ball
\u{1F3D1} field_hockey field_hockey_stick_and_ball
\u{1F3D2} hockey ice_hockey ice_hockey_stick_and_puck
\u{1F94D} lacrosse
\u{1F3D3} ping_pong table_tennis table_tennis_paddle_and_ball
\u{1F3F8} badminton badminton_racquet_and_shuttlecock
\u{1F94A} boxing_glove boxing_gloves
\u{1F94B} martial_arts_uniform karate_uniform
\u{1F945} goal goal_net
\u26F3 golf flag_in_hole
\u26F8\uFE0F ice_skate
\u{1F3A3} fishing_pole_and_fish fishing_pole
\u{1F93F} diving_mask
\u{1F3BD} running_shirt_with_sash running_shirt
\u{1F3BF} ski skis
\u{1F6F7} sled
\u{1F94C} curling_stone
\u{1F3AF} dart direct_hit
\u{1FA80} yo_yo yo-yo
\u{1FA81} kite
\u{1F52B} gun pistol
\u{1F3B1} 8ball
\u{1F52E} crystal_ball
\u{1FA84} magic_wand
\u{1F3AE} video_game
\u{1F579}\uFE0F joystick
\u{1F3B0} slot_machine
\u{1F3B2} game_die
\u{1F9E9} jigsaw puzzle_piece
\u{1F9F8} teddy_bear
\u{1FA85} pinata
\u{1FAA9} mirror_ball
\u{1FA86} nesting_dolls
\u2660\uFE0F spades spade_suit
\u2665\uFE0F hearts heart_suit
\u2666\uFE0F diamonds diamond_suit
\u2663\uFE0F clubs club_suit
\u265F\uFE0F chess_pawn
\u{1F0CF} black_joker joker
\u{1F004} mahjong
\u{1F3B4} flower_playing_cards
\u{1F3AD} performing_arts
\u{1F5BC}\uFE0F frame_photo frame_with_picture framed_picture
\u{1F3A8} art
\u{1F9F5} thread
\u{1FAA1} sewing_needle
\u{1F9F6} yarn
\u{1FAA2} knot
\u{1F453} eyeglasses glasses
\u{1F576}\uFE0F dark_sunglasses
\u{1F97D} goggles
\u{1F97C} lab_coat
\u{1F9BA} safety_vest
\u{1F454} necktie
\u{1F455} shirt t_shirt tshirt
\u{1F456} jeans
\u{1F9E3} scarf
\u{1F9E4} gloves
\u{1F9E5} coat
\u{1F9E6} socks
\u{1F457} dress
\u{1F458} kimono
\u{1F97B} sari
\u{1FA71} one_piece_swimsuit one-piece_swimsuit
\u{1FA72} briefs swim_brief
\u{1FA73} shorts
\u{1F459} bikini
\u{1F45A} womans_clothes
\u{1FAAD} folding_hand_fan
\u{1F45B} purse
\u{1F45C} handbag
\u{1F45D} pouch clutch_bag
\u{1F6CD}\uFE0F shopping_bags shopping
\u{1F392} school_satchel backpack
\u{1FA74} thong_sandal
\u{1F45E} mans_shoe shoe
\u{1F45F} athletic_shoe running_shoe
\u{1F97E} hiking_boot
\u{1F97F} womans_flat_shoe flat_shoe
\u{1F460} high_heel
\u{1F461} sandal womans_sandal
\u{1FA70} ballet_shoes
\u{1F462} boot womans_boot
\u{1FAAE} hair_pick
\u{1F451} crown
\u{1F452} womans_hat
\u{1F3A9} tophat top_hat
\u{1F393} mortar_board
\u{1F9E2} billed_cap
\u{1FA96} military_helmet
\u26D1\uFE0F helmet_with_cross helmet_with_white_cross rescue_worker_helmet
\u{1F4FF} prayer_beads
\u{1F484} lipstick
\u{1F48D} ring
\u{1F48E} gem gem_stone
\u{1F507} mute muted_speaker
\u{1F508} speaker
\u{1F509} sound
\u{1F50A} loud_sound
\u{1F4E2} loudspeaker
\u{1F4E3} mega megaphone
\u{1F4EF} postal_horn
\u{1F514} bell
\u{1F515} no_bell
\u{1F3BC} musical_score
\u{1F3B5} musical_note
\u{1F3B6} notes musical_notes
\u{1F399}\uFE0F microphone2 studio_microphone
\u{1F39A}\uFE0F level_slider
\u{1F39B}\uFE0F control_knobs
\u{1F3A4} microphone
\u{1F3A7} headphones headphone
\u{1F4FB} radio
\u{1F3B7} saxophone
\u{1F3BA} trumpet
\u{1FA97} accordion
\u{1F3B8} guitar
\u{1F3B9} musical_keyboard
\u{1F3BB} violin
\u{1FA95} banjo
\u{1F941} drum drum_with_drumsticks
\u{1FA98} long_drum
\u{1FA87} maracas
\u{1FA88} flute
\u{1FA89} harp
\u{1F4F1} mobile_phone iphone
\u{1F4F2} calling
\u260E\uFE0F telephone phone
\u{1F4DE} telephone_receiver
\u{1F4DF} pager
\u{1F4E0} fax fax_machine
\u{1F50B} battery
\u{1FAAB} low_battery
\u{1F50C} electric_plug
\u{1F4BB} computer
\u{1F5A5}\uFE0F desktop desktop_computer
\u{1F5A8}\uFE0F printer
\u2328\uFE0F keyboard
\u{1F5B1}\uFE0F mouse_three_button three_button_mouse computer_mouse
\u{1F5B2}\uFE0F trackball
\u{1F4BD} minidisc computer_disk
\u{1F4BE} floppy_disk
\u{1F4BF} cd optical_disk
\u{1F4C0} dvd
\u{1F9EE} abacus
\u{1F3A5} movie_camera
\u{1F39E}\uFE0F film_frames film_strip
\u{1F4FD}\uFE0F projector film_projector
\u{1F3AC} clapper clapper_board
\u{1F4FA} tv television
\u{1F4F7} camera
\u{1F4F8} camera_with_flash camera_flash
\u{1F4F9} video_camera
\u{1F4FC} vhs videocassette
\u{1F50D} mag
\u{1F50E} mag_right
\u{1F56F}\uFE0F candle
\u{1F4A1} bulb light_bulb
\u{1F526} flashlight
\u{1F3EE} izakaya_lantern lantern
\u{1FA94} diya_lamp
\u{1F4D4} notebook_with_decorative_cover
\u{1F4D5} closed_book
\u{1F4D6} book open_book
\u{1F4D7} green_book
\u{1F4D8} blue_book
\u{1F4D9} orange_book
\u{1F4DA} books
\u{1F4D3} notebook
\u{1F4D2} ledger
\u{1F4C3} page_with_curl
\u{1F4DC} scroll
\u{1F4C4} page_facing_up
\u{1F4F0} newspaper
\u{1F5DE}\uFE0F newspaper2 rolled_up_newspaper newspaper_roll
\u{1F4D1} bookmark_tabs
\u{1F516} bookmark
\u{1F3F7}\uFE0F label
\u{1FA99} coin
\u{1F4B0} moneybag money_bag
\u{1F4B4} yen yen_banknote
\u{1F4B5} dollar
\u{1F4B6} euro euro_banknote
\u{1F4B7} pound
\u{1F4B8} money_with_wings
\u{1F4B3} credit_card
\u{1F9FE} receipt
\u{1F4B9} chart
\u2709\uFE0F envelope
\u{1F4E7} e-mail email e_mail
\u{1F4E8} incoming_envelope
\u{1F4E9} envelope_with_arrow
\u{1F4E4} outbox_tray
\u{1F4E5} inbox_tray
\u{1F4E6} package
\u{1F4EB} mailbox
\u{1F4EA} mailbox_closed
\u{1F4EC} mailbox_with_mail
\u{1F4ED} mailbox_with_no_mail
\u{1F4EE} postbox
\u{1F5F3}\uFE0F ballot_box ballot_box_with_ballot
\u270F\uFE0F pencil2
\u2712\uFE0F black_nib
\u{1F58B}\uFE0F pen_fountain lower_left_fountain_pen fountain_pen
\u{1F58A}\uFE0F pen_ballpoint lower_left_ballpoint_pen pen
\u{1F58C}\uFE0F paintbrush lower_left_paintbrush
\u{1F58D}\uFE0F crayon lower_left_crayon
\u{1F4DD} pencil memo
\u{1F4BC} briefcase
\u{1F4C1} file_folder
\u{1F4C2} open_file_folder
\u{1F5C2}\uFE0F dividers card_index_dividers
\u{1F4C5} date
\u{1F4C6} calendar
\u{1F5D2}\uFE0F notepad_spiral spiral_note_pad spiral_notepad
\u{1F5D3}\uFE0F calendar_spiral spiral_calendar_pad spiral_calendar
\u{1F4C7} card_index
\u{1F4C8} chart_with_upwards_trend
\u{1F4C9} chart_with_downwards_trend
\u{1F4CA} bar_chart
\u{1F4CB} clipboard
\u{1F4CC} pushpin
\u{1F4CD} round_pushpin
\u{1F4CE} paperclip
\u{1F587}\uFE0F paperclips linked_paperclips
\u{1F4CF} straight_ruler
\u{1F4D0} triangular_ruler
\u2702\uFE0F scissors
\u{1F5C3}\uFE0F card_box card_file_box
\u{1F5C4}\uFE0F file_cabinet
\u{1F5D1}\uFE0F wastebasket
\u{1F512} lock locked
\u{1F513} unlock unlocked
\u{1F50F} lock_with_ink_pen
\u{1F510} closed_lock_with_key
\u{1F511} key
\u{1F5DD}\uFE0F key2 old_key
\u{1F528} hammer
\u{1FA93} axe
\u26CF\uFE0F pick
\u2692\uFE0F hammer_pick hammer_and_pick
\u{1F6E0}\uFE0F tools hammer_and_wrench
\u{1F5E1}\uFE0F dagger dagger_knife
\u2694\uFE0F crossed_swords
\u{1F4A3} bomb
\u{1FA83} boomerang
\u{1F3F9} bow_and_arrow archery
\u{1F6E1}\uFE0F shield
\u{1FA9A} carpentry_saw
\u{1F527} wrench
\u{1FA9B} screwdriver
\u{1F529} nut_and_bolt
\u2699\uFE0F gear
\u{1F5DC}\uFE0F compression clamp
\u2696\uFE0F scales balance_scale
\u{1F9AF} probing_cane
\u{1F517} link
\u26D3\uFE0F\u200D\u{1F4A5} broken_chain
\u26D3\uFE0F chains
\u{1FA9D} hook
\u{1F9F0} toolbox
\u{1F9F2} magnet
\u{1FA9C} ladder
\u{1FA8F} shovel
\u2697\uFE0F alembic
\u{1F9EA} test_tube
\u{1F9EB} petri_dish
\u{1F9EC} dna
\u{1F52C} microscope
\u{1F52D} telescope
\u{1F4E1} satellite satellite_antenna
\u{1F489} syringe
\u{1FA78} drop_of_blood
\u{1F48A} pill
\u{1FA79} adhesive_bandage
\u{1FA7C} crutch
\u{1FA7A} stethoscope
\u{1FA7B} x_ray x-ray
\u{1F6AA} door
\u{1F6D7} elevator
\u{1FA9E} mirror
\u{1FA9F} window
\u{1F6CF}\uFE0F bed
\u{1F6CB}\uFE0F couch couch_and_lamp
\u{1FA91} chair
\u{1F6BD} toilet
\u{1FAA0} plunger
\u{1F6BF} shower
\u{1F6C1} bathtub
\u{1FAA4} mouse_trap
\u{1FA92} razor
\u{1F9F4} squeeze_bottle lotion_bottle
\u{1F9F7} safety_pin
\u{1F9F9} broom
\u{1F9FA} basket
\u{1F9FB} roll_of_paper
\u{1FAA3} bucket
\u{1F9FC} soap
\u{1FAE7} bubbles
\u{1FAA5} toothbrush
\u{1F9FD} sponge
\u{1F9EF} fire_extinguisher
\u{1F6D2} shopping_cart shopping_trolley
\u{1F6AC} smoking cigarette
\u26B0\uFE0F coffin
\u{1FAA6} headstone
\u26B1\uFE0F urn funeral_urn
\u{1F9FF} nazar_amulet
\u{1FAAC} hamsa
\u{1F5FF} moyai moai
\u{1FAA7} placard
\u{1FAAA} identification_card
\u{1F3E7} atm
\u{1F6AE} put_litter_in_its_place
\u{1F6B0} potable_water
\u267F wheelchair
\u{1F6B9} mens mens_room
\u{1F6BA} womens womens_room
\u{1F6BB} restroom
\u{1F6BC} baby_symbol
\u{1F6BE} wc water_closet
\u{1F6C2} passport_control
\u{1F6C3} customs
\u{1F6C4} baggage_claim
\u{1F6C5} left_luggage
\u26A0\uFE0F warning
\u{1F6B8} children_crossing
\u26D4 no_entry
\u{1F6AB} no_entry_sign prohibited
\u{1F6B3} no_bicycles
\u{1F6AD} no_smoking
\u{1F6AF} do_not_litter no_littering
\u{1F6B1} non-potable_water
\u{1F6B7} no_pedestrians
\u{1F4F5} no_mobile_phones
\u{1F51E} underage
\u2622\uFE0F radioactive radioactive_sign
\u2623\uFE0F biohazard biohazard_sign
\u2B06\uFE0F arrow_up up_arrow
\u2197\uFE0F arrow_upper_right
\u27A1\uFE0F arrow_right right_arrow
\u2198\uFE0F arrow_lower_right
\u2B07\uFE0F arrow_down down_arrow
\u2199\uFE0F arrow_lower_left
\u2B05\uFE0F arrow_left left_arrow
\u2196\uFE0F arrow_upper_left up_left_arrow
\u2195\uFE0F arrow_up_down up_down_arrow
\u2194\uFE0F left_right_arrow
\u21A9\uFE0F leftwards_arrow_with_hook
\u21AA\uFE0F arrow_right_hook
\u2934\uFE0F arrow_heading_up
\u2935\uFE0F arrow_heading_down
\u{1F503} arrows_clockwise
\u{1F504} arrows_counterclockwise
\u{1F519} back back_arrow
\u{1F51A} end end_arrow
\u{1F51B} on on_arrow
\u{1F51C} soon soon_arrow
\u{1F51D} top top_arrow
\u{1F6D0} place_of_worship worship_symbol
\u269B\uFE0F atom atom_symbol
\u{1F549}\uFE0F om_symbol
\u2721\uFE0F star_of_david
\u2638\uFE0F wheel_of_dharma
\u262F\uFE0F yin_yang
\u271D\uFE0F cross latin_cross
\u2626\uFE0F orthodox_cross
\u262A\uFE0F star_and_crescent
\u262E\uFE0F peace peace_symbol
\u{1F54E} menorah menorah_with_nine_branches
\u{1F52F} six_pointed_star
\u{1FAAF} khanda
\u2648 aries
\u2649 taurus
\u264A gemini
\u264B cancer
\u264C leo
\u264D virgo
\u264E libra
\u264F scorpius scorpio
\u2650 sagittarius
\u2651 capricorn
\u2652 aquarius
\u2653 pisces
\u26CE ophiuchus
\u{1F500} twisted_rightwards_arrows
\u{1F501} repeat
\u{1F502} repeat_one
\u25B6\uFE0F arrow_forward
\u23E9 fast_forward
\u23ED\uFE0F track_next next_track next_track_button black_right_pointing_double_triangle_with_vertical_bar
\u23EF\uFE0F play_pause play_or_pause_button black_right_pointing_triangle_with_double_vertical_bar
\u25C0\uFE0F arrow_backward
\u23EA rewind
\u23EE\uFE0F track_previous previous_track previous_track_button black_left_pointing_double_triangle_with_vertical_bar
\u{1F53C} arrow_up_small
\u23EB arrow_double_up
\u{1F53D} arrow_down_small
\u23EC arrow_double_down
\u23F8\uFE0F pause_button double_vertical_bar
\u23F9\uFE0F stop_button black_square_for_stop
\u23FA\uFE0F record_button black_circle_for_record
\u23CF\uFE0F eject eject_symbol eject_button
\u{1F3A6} cinema
\u{1F505} low_brightness
\u{1F506} high_brightness
\u{1F4F6} signal_strength antenna_bars
\u{1F6DC} wireless
\u{1F4F3} vibration_mode
\u{1F4F4} mobile_phone_off
\u2640\uFE0F female_sign
\u2642\uFE0F male_sign
\u26A7\uFE0F transgender_symbol
\u2716\uFE0F heavy_multiplication_x
\u2795 heavy_plus_sign
\u2796 heavy_minus_sign
\u2797 heavy_division_sign
\u{1F7F0} heavy_equals_sign
\u267E\uFE0F infinity
\u203C\uFE0F bangbang
\u2049\uFE0F interrobang
\u2753 question question_mark
\u2754 grey_question
\u2755 grey_exclamation
\u2757 exclamation heavy_exclamation_mark
\u3030\uFE0F wavy_dash
\u{1F4B1} currency_exchange
\u{1F4B2} heavy_dollar_sign
\u2695\uFE0F medical_symbol staff_of_aesculapius
\u267B\uFE0F recycle
\u269C\uFE0F fleur-de-lis fleur_de_lis
\u{1F531} trident
\u{1F4DB} name_badge
\u{1F530} beginner
\u2B55 o
\u2705 white_check_mark
\u2611\uFE0F ballot_box_with_check
\u2714\uFE0F heavy_check_mark check_mark
\u274C x cross_mark
\u274E negative_squared_cross_mark
\u27B0 curly_loop
\u27BF loop
\u303D\uFE0F part_alternation_mark
\u2733\uFE0F eight_spoked_asterisk
\u2734\uFE0F eight_pointed_black_star
\u2747\uFE0F sparkle
\xA9\uFE0F copyright
\xAE\uFE0F registered
\u2122\uFE0F tm trade_mark
\u{1FADF} splatter
#\uFE0F\u20E3 hash
*\uFE0F\u20E3 asterisk keycap_asterisk keycap_star
0\uFE0F\u20E3 zero
1\uFE0F\u20E3 one
2\uFE0F\u20E3 two
3\uFE0F\u20E3 three
4\uFE0F\u20E3 four
5\uFE0F\u20E3 five
6\uFE0F\u20E3 six
7\uFE0F\u20E3 seven
8\uFE0F\u20E3 eight
9\uFE0F\u20E3 nine
\u{1F51F} keycap_ten
\u{1F520} capital_abcd
\u{1F521} abcd
\u{1F522} 1234 input_numbers
\u{1F523} symbols input_symbols
\u{1F524} abc
\u{1F170}\uFE0F a
\u{1F18E} ab
\u{1F171}\uFE0F b
\u{1F191} cl
\u{1F192} cool
\u{1F193} free
\u2139\uFE0F information_source information
\u{1F194} id
\u24C2\uFE0F m circled_m
\u{1F195} new
\u{1F196} ng
\u{1F17E}\uFE0F o2
\u{1F197} ok
\u{1F17F}\uFE0F parking
\u{1F198} sos
\u{1F199} up
\u{1F19A} vs
\u{1F201} koko
\u{1F202}\uFE0F sa
\u{1F237}\uFE0F u6708
\u{1F236} u6709
\u{1F22F} u6307
\u{1F250} ideograph_advantage
\u{1F239} u5272
\u{1F21A} u7121
\u{1F232} u7981
\u{1F251} accept
\u{1F238} u7533
\u{1F234} u5408
\u{1F233} u7a7a
\u3297\uFE0F congratulations
\u3299\uFE0F secret
\u{1F23A} u55b6
\u{1F235} u6e80
\u{1F534} red_circle
\u{1F7E0} orange_circle large_orange_circle
\u{1F7E1} yellow_circle large_yellow_circle
\u{1F7E2} green_circle large_green_circle
\u{1F535} blue_circle large_blue_circle
\u{1F7E3} purple_circle large_purple_circle
\u{1F7E4} brown_circle large_brown_circle
\u26AB black_circle
\u26AA white_circle
\u{1F7E5} red_square large_red_square
\u{1F7E7} orange_square large_orange_square
\u{1F7E8} yellow_square large_yellow_square
\u{1F7E9} green_square large_green_square
\u{1F7E6} blue_square large_blue_square
\u{1F7EA} purple_square large_purple_square
\u{1F7EB} brown_square large_brown_square
\u2B1B black_large_square
\u2B1C white_large_square
\u25FC\uFE0F black_medium_square
\u25FB\uFE0F white_medium_square
\u25FE black_medium_small_square
\u25FD white_medium_small_square
\u25AA\uFE0F black_small_square
\u25AB\uFE0F white_small_square
\u{1F536} large_orange_diamond
\u{1F537} large_blue_diamond
\u{1F538} small_orange_diamond
\u{1F539} small_blue_diamond
\u{1F53A} small_red_triangle
\u{1F53B} small_red_triangle_down
\u{1F4A0} diamond_shape_with_a_dot_inside
\u{1F518} radio_button
\u{1F533} white_square_button
\u{1F532} black_square_button
\u{1F3C1} checkered_flag
\u{1F6A9} triangular_flag_on_post
\u{1F38C} crossed_flags
\u{1F3F4} flag_black waving_black_flag black_flag
\u{1F3F3}\uFE0F flag_white waving_white_flag white_flag
\u{1F3F3}\uFE0F\u200D\u{1F308} rainbow_flag gay_pride_flag rainbow-flag
\u{1F3F3}\uFE0F\u200D\u26A7\uFE0F transgender_flag
\u{1F3F4}\u200D\u2620\uFE0F pirate_flag
\u{1F1E6}\u{1F1E8} flag_ac ac ascension_island flag-ac
\u{1F1E6}\u{1F1E9} flag_ad ad andorra flag-ad
\u{1F1E6}\u{1F1EA} flag_ae ae united_arab_emirates flag-ae
\u{1F1E6}\u{1F1EB} flag_af af afghanistan flag-af
\u{1F1E6}\u{1F1EC} flag_ag ag antigua_barbuda flag-ag
\u{1F1E6}\u{1F1EE} flag_ai ai anguilla flag-ai
\u{1F1E6}\u{1F1F1} flag_al al albania flag-al
\u{1F1E6}\u{1F1F2} flag_am am armenia flag-am
\u{1F1E6}\u{1F1F4} flag_ao ao angola flag-ao
\u{1F1E6}\u{1F1F6} flag_aq aq antarctica flag-aq
\u{1F1E6}\u{1F1F7} flag_ar ar argentina flag-ar
\u{1F1E6}\u{1F1F8} flag_as as american_samoa flag-as
\u{1F1E6}\u{1F1F9} flag_at at austria flag-at
\u{1F1E6}\u{1F1FA} flag_au au australia flag-au
\u{1F1E6}\u{1F1FC} flag_aw aw aruba flag-aw
\u{1F1E6}\u{1F1FD} flag_ax ax aland_islands flag-ax
\u{1F1E6}\u{1F1FF} flag_az az azerbaijan flag-az
\u{1F1E7}\u{1F1E6} flag_ba ba bosnia_herzegovina flag-ba
\u{1F1E7}\u{1F1E7} flag_bb bb barbados flag-bb
\u{1F1E7}\u{1F1E9} flag_bd bd bangladesh flag-bd
\u{1F1E7}\u{1F1EA} flag_be be belgium flag-be
\u{1F1E7}\u{1F1EB} flag_bf bf burkina_faso flag-bf
\u{1F1E7}\u{1F1EC} flag_bg bg bulgaria flag-bg
\u{1F1E7}\u{1F1ED} flag_bh bh bahrain flag-bh
\u{1F1E7}\u{1F1EE} flag_bi bi burundi flag-bi
\u{1F1E7}\u{1F1EF} flag_bj bj benin flag-bj
\u{1F1E7}\u{1F1F1} flag_bl bl st_barthelemy flag-bl
\u{1F1E7}\u{1F1F2} flag_bm bm bermuda flag-bm
\u{1F1E7}\u{1F1F3} flag_bn bn brunei flag-bn
\u{1F1E7}\u{1F1F4} flag_bo bo bolivia flag-bo
\u{1F1E7}\u{1F1F6} flag_bq bq caribbean_netherlands flag-bq
\u{1F1E7}\u{1F1F7} flag_br br brazil flag-br
\u{1F1E7}\u{1F1F8} flag_bs bs bahamas flag-bs
\u{1F1E7}\u{1F1F9} flag_bt bt bhutan flag-bt
\u{1F1E7}\u{1F1FB} flag_bv bv bouvet_island flag-bv
\u{1F1E7}\u{1F1FC} flag_bw bw botswana flag-bw
\u{1F1E7}\u{1F1FE} flag_by by belarus flag-by
\u{1F1E7}\u{1F1FF} flag_bz bz belize flag-bz
\u{1F1E8}\u{1F1E6} flag_ca ca canada flag-ca
\u{1F1E8}\u{1F1E8} flag_cc cc cocos_islands flag-cc
\u{1F1E8}\u{1F1E9} flag_cd congo congo_kinshasa flag-cd
\u{1F1E8}\u{1F1EB} flag_cf cf central_african_republic flag-cf
\u{1F1E8}\u{1F1EC} flag_cg cg congo_brazzaville flag-cg
\u{1F1E8}\u{1F1ED} flag_ch ch switzerland flag-ch
\u{1F1E8}\u{1F1EE} flag_ci ci cote_divoire flag-ci
\u{1F1E8}\u{1F1F0} flag_ck ck cook_islands flag-ck
\u{1F1E8}\u{1F1F1} flag_cl chile flag-cl
\u{1F1E8}\u{1F1F2} flag_cm cm cameroon flag-cm
\u{1F1E8}\u{1F1F3} flag_cn cn flag-cn
\u{1F1E8}\u{1F1F4} flag_co co colombia flag-co
\u{1F1E8}\u{1F1F5} flag_cp cp clipperton_island flag-cp
\u{1F1E8}\u{1F1F6} flag-sark
\u{1F1E8}\u{1F1F7} flag_cr cr costa_rica flag-cr
\u{1F1E8}\u{1F1FA} flag_cu cu cuba flag-cu
\u{1F1E8}\u{1F1FB} flag_cv cv cape_verde flag-cv
\u{1F1E8}\u{1F1FC} flag_cw cw curacao flag-cw
\u{1F1E8}\u{1F1FD} flag_cx cx christmas_island flag-cx
\u{1F1E8}\u{1F1FE} flag_cy cy cyprus flag-cy
\u{1F1E8}\u{1F1FF} flag_cz cz czech_republic flag-cz
\u{1F1E9}\u{1F1EA} flag_de de flag-de
\u{1F1E9}\u{1F1EC} flag_dg dg diego_garcia flag-dg
\u{1F1E9}\u{1F1EF} flag_dj dj djibouti flag-dj
\u{1F1E9}\u{1F1F0} flag_dk dk denmark flag-dk
\u{1F1E9}\u{1F1F2} flag_dm dm dominica flag-dm
\u{1F1E9}\u{1F1F4} flag_do do dominican_republic flag-do
\u{1F1E9}\u{1F1FF} flag_dz dz algeria flag-dz
\u{1F1EA}\u{1F1E6} flag_ea ea ceuta_melilla flag-ea
\u{1F1EA}\u{1F1E8} flag_ec ec ecuador flag-ec
\u{1F1EA}\u{1F1EA} flag_ee ee estonia flag-ee
\u{1F1EA}\u{1F1EC} flag_eg eg egypt flag-eg
\u{1F1EA}\u{1F1ED} flag_eh eh western_sahara flag-eh
\u{1F1EA}\u{1F1F7} flag_er er eritrea flag-er
\u{1F1EA}\u{1F1F8} flag_es es flag-es
\u{1F1EA}\u{1F1F9} flag_et et ethiopia flag-et
\u{1F1EA}\u{1F1FA} flag_eu eu european_union flag-eu
\u{1F1EB}\u{1F1EE} flag_fi fi finland flag-fi
\u{1F1EB}\u{1F1EF} flag_fj fj fiji flag-fj
\u{1F1EB}\u{1F1F0} flag_fk fk falkland_islands flag-fk
\u{1F1EB}\u{1F1F2} flag_fm fm micronesia flag-fm
\u{1F1EB}\u{1F1F4} flag_fo fo faroe_islands flag-fo
\u{1F1EB}\u{1F1F7} flag_fr fr flag-fr
\u{1F1EC}\u{1F1E6} flag_ga ga gabon flag-ga
\u{1F1EC}\u{1F1E7} flag_gb gb uk flag-gb
\u{1F1EC}\u{1F1E9} flag_gd gd grenada flag-gd
\u{1F1EC}\u{1F1EA} flag_ge ge georgia flag-ge
\u{1F1EC}\u{1F1EB} flag_gf gf french_guiana flag-gf
\u{1F1EC}\u{1F1EC} flag_gg gg guernsey flag-gg
\u{1F1EC}\u{1F1ED} flag_gh gh ghana flag-gh
\u{1F1EC}\u{1F1EE} flag_gi gi gibraltar flag-gi
\u{1F1EC}\u{1F1F1} flag_gl gl greenland flag-gl
\u{1F1EC}\u{1F1F2} flag_gm gm gambia flag-gm
\u{1F1EC}\u{1F1F3} flag_gn gn guinea flag-gn
\u{1F1EC}\u{1F1F5} flag_gp gp guadeloupe flag-gp
\u{1F1EC}\u{1F1F6} flag_gq gq equatorial_guinea flag-gq
\u{1F1EC}\u{1F1F7} flag_gr gr greece flag-gr
\u{1F1EC}\u{1F1F8} flag_gs gs south_georgia_south_sandwich_islands flag-gs
\u{1F1EC}\u{1F1F9} flag_gt gt guatemala flag-gt
\u{1F1EC}\u{1F1FA} flag_gu gu guam flag-gu
\u{1F1EC}\u{1F1FC} flag_gw gw guinea_bissau flag-gw
\u{1F1EC}\u{1F1FE} flag_gy gy guyana flag-gy
\u{1F1ED}\u{1F1F0} flag_hk hk hong_kong flag-hk
\u{1F1ED}\u{1F1F2} flag_hm hm heard_mcdonald_islands flag-hm
\u{1F1ED}\u{1F1F3} flag_hn hn honduras flag-hn
\u{1F1ED}\u{1F1F7} flag_hr hr croatia flag-hr
\u{1F1ED}\u{1F1F9} flag_ht ht haiti flag-ht
\u{1F1ED}\u{1F1FA} flag_hu hu hungary flag-hu
\u{1F1EE}\u{1F1E8} flag_ic ic canary_islands flag-ic
\u{1F1EE}\u{1F1E9} flag_id indonesia flag-id
\u{1F1EE}\u{1F1EA} flag_ie ie ireland flag-ie
\u{1F1EE}\u{1F1F1} flag_il il israel flag-il
\u{1F1EE}\u{1F1F2} flag_im im isle_of_man flag-im
\u{1F1EE}\u{1F1F3} flag_in in india flag-in
\u{1F1EE}\u{1F1F4} flag_io io british_indian_ocean_territory flag-io
\u{1F1EE}\u{1F1F6} flag_iq iq iraq flag-iq
\u{1F1EE}\u{1F1F7} flag_ir ir iran flag-ir
\u{1F1EE}\u{1F1F8} flag_is is iceland flag-is
\u{1F1EE}\u{1F1F9} flag_it it flag-it
\u{1F1EF}\u{1F1EA} flag_je je jersey flag-je
\u{1F1EF}\u{1F1F2} flag_jm jm jamaica flag-jm
\u{1F1EF}\u{1F1F4} flag_jo jo jordan flag-jo
\u{1F1EF}\u{1F1F5} flag_jp jp flag-jp
\u{1F1F0}\u{1F1EA} flag_ke ke kenya flag-ke
\u{1F1F0}\u{1F1EC} flag_kg kg kyrgyzstan flag-kg
\u{1F1F0}\u{1F1ED} flag_kh kh cambodia flag-kh
\u{1F1F0}\u{1F1EE} flag_ki ki kiribati flag-ki
\u{1F1F0}\u{1F1F2} flag_km km comoros flag-km
\u{1F1F0}\u{1F1F3} flag_kn kn st_kitts_nevis flag-kn
\u{1F1F0}\u{1F1F5} flag_kp kp north_korea flag-kp
\u{1F1F0}\u{1F1F7} flag_kr kr flag-kr
\u{1F1F0}\u{1F1FC} flag_kw kw kuwait flag-kw
\u{1F1F0}\u{1F1FE} flag_ky ky cayman_islands flag-ky
\u{1F1F0}\u{1F1FF} flag_kz kz kazakhstan flag-kz
\u{1F1F1}\u{1F1E6} flag_la la laos flag-la
\u{1F1F1}\u{1F1E7} flag_lb lb lebanon flag-lb
\u{1F1F1}\u{1F1E8} flag_lc lc st_lucia flag-lc
\u{1F1F1}\u{1F1EE} flag_li li liechtenstein flag-li
\u{1F1F1}\u{1F1F0} flag_lk lk sri_lanka flag-lk
\u{1F1F1}\u{1F1F7} flag_lr lr liberia flag-lr
\u{1F1F1}\u{1F1F8} flag_ls ls lesotho flag-ls
\u{1F1F1}\u{1F1F9} flag_lt lt lithuania flag-lt
\u{1F1F1}\u{1F1FA} flag_lu lu luxembourg flag-lu
\u{1F1F1}\u{1F1FB} flag_lv lv latvia flag-lv
\u{1F1F1}\u{1F1FE} flag_ly ly libya flag-ly
\u{1F1F2}\u{1F1E6} flag_ma ma morocco flag-ma
\u{1F1F2}\u{1F1E8} flag_mc mc monaco flag-mc
\u{1F1F2}\u{1F1E9} flag_md md moldova flag-md
\u{1F1F2}\u{1F1EA} flag_me me montenegro flag-me
\u{1F1F2}\u{1F1EB} flag_mf mf st_martin flag-mf
\u{1F1F2}\u{1F1EC} flag_mg mg madagascar flag-mg
\u{1F1F2}\u{1F1ED} flag_mh mh marshall_islands flag-mh
\u{1F1F2}\u{1F1F0} flag_mk mk macedonia flag-mk
\u{1F1F2}\u{1F1F1} flag_ml ml mali flag-ml
\u{1F1F2}\u{1F1F2} flag_mm mm myanmar flag-mm
\u{1F1F2}\u{1F1F3} flag_mn mn mongolia flag-mn
\u{1F1F2}\u{1F1F4} flag_mo mo macau flag-mo
\u{1F1F2}\u{1F1F5} flag_mp mp northern_mariana_islands flag-mp
\u{1F1F2}\u{1F1F6} flag_mq mq martinique flag-mq
\u{1F1F2}\u{1F1F7} flag_mr mr mauritania flag-mr
\u{1F1F2}\u{1F1F8} flag_ms ms montserrat flag-ms
\u{1F1F2}\u{1F1F9} flag_mt mt malta flag-mt
\u{1F1F2}\u{1F1FA} flag_mu mu mauritius flag-mu
\u{1F1F2}\u{1F1FB} flag_mv mv maldives flag-mv
\u{1F1F2}\u{1F1FC} flag_mw mw malawi flag-mw
\u{1F1F2}\u{1F1FD} flag_mx mx mexico flag-mx
\u{1F1F2}\u{1F1FE} flag_my my malaysia flag-my
\u{1F1F2}\u{1F1FF} flag_mz mz mozambique flag-mz
\u{1F1F3}\u{1F1E6} flag_na na namibia flag-na
\u{1F1F3}\u{1F1E8} flag_nc nc new_caledonia flag-nc
\u{1F1F3}\u{1F1EA} flag_ne ne niger flag-ne
\u{1F1F3}\u{1F1EB} flag_nf nf norfolk_island flag-nf
\u{1F1F3}\u{1F1EC} flag_ng nigeria flag-ng
\u{1F1F3}\u{1F1EE} flag_ni ni nicaragua flag-ni
\u{1F1F3}\u{1F1F1} flag_nl nl netherlands flag-nl
\u{1F1F3}\u{1F1F4} flag_no no norway flag-no
\u{1F1F3}\u{1F1F5} flag_np np nepal flag-np
\u{1F1F3}\u{1F1F7} flag_nr nr nauru flag-nr
\u{1F1F3}\u{1F1FA} flag_nu nu niue flag-nu
\u{1F1F3}\u{1F1FF} flag_nz nz new_zealand flag-nz
\u{1F1F4}\u{1F1F2} flag_om om oman flag-om
\u{1F1F5}\u{1F1E6} flag_pa pa panama flag-pa
\u{1F1F5}\u{1F1EA} flag_pe pe peru flag-pe
\u{1F1F5}\u{1F1EB} flag_pf pf french_polynesia flag-pf
\u{1F1F5}\u{1F1EC} flag_pg pg papua_new_guinea flag-pg
\u{1F1F5}\u{1F1ED} flag_ph ph philippines flag-ph
\u{1F1F5}\u{1F1F0} flag_pk pk pakistan flag-pk
\u{1F1F5}\u{1F1F1} flag_pl pl poland flag-pl
\u{1F1F5}\u{1F1F2} flag_pm pm st_pierre_miquelon flag-pm
\u{1F1F5}\u{1F1F3} flag_pn pn pitcairn_islands flag-pn
\u{1F1F5}\u{1F1F7} flag_pr pr puerto_rico flag-pr
\u{1F1F5}\u{1F1F8} flag_ps ps palestinian_territories flag-ps
\u{1F1F5}\u{1F1F9} flag_pt pt portugal flag-pt
\u{1F1F5}\u{1F1FC} flag_pw pw palau flag-pw
\u{1F1F5}\u{1F1FE} flag_py py paraguay flag-py
\u{1F1F6}\u{1F1E6} flag_qa qa qatar flag-qa
\u{1F1F7}\u{1F1EA} flag_re re reunion flag-re
\u{1F1F7}\u{1F1F4} flag_ro ro romania flag-ro
\u{1F1F7}\u{1F1F8} flag_rs rs serbia flag-rs
\u{1F1F7}\u{1F1FA} flag_ru ru flag-ru
\u{1F1F7}\u{1F1FC} flag_rw rw rwanda flag-rw
\u{1F1F8}\u{1F1E6} flag_sa saudiarabia saudi saudi_arabia flag-sa
\u{1F1F8}\u{1F1E7} flag_sb sb solomon_islands flag-sb
\u{1F1F8}\u{1F1E8} flag_sc sc seychelles flag-sc
\u{1F1F8}\u{1F1E9} flag_sd sd sudan flag-sd
\u{1F1F8}\u{1F1EA} flag_se se sweden flag-se
\u{1F1F8}\u{1F1EC} flag_sg sg singapore flag-sg
\u{1F1F8}\u{1F1ED} flag_sh sh st_helena flag-sh
\u{1F1F8}\u{1F1EE} flag_si si slovenia flag-si
\u{1F1F8}\u{1F1EF} flag_sj sj svalbard_jan_mayen flag-sj
\u{1F1F8}\u{1F1F0} flag_sk sk slovakia flag-sk
\u{1F1F8}\u{1F1F1} flag_sl sl sierra_leone flag-sl
\u{1F1F8}\u{1F1F2} flag_sm sm san_marino flag-sm
\u{1F1F8}\u{1F1F3} flag_sn sn senegal flag-sn
\u{1F1F8}\u{1F1F4} flag_so so somalia flag-so
\u{1F1F8}\u{1F1F7} flag_sr sr suriname flag-sr
\u{1F1F8}\u{1F1F8} flag_ss ss south_sudan flag-ss
\u{1F1F8}\u{1F1F9} flag_st st sao_tome_principe flag-st
\u{1F1F8}\u{1F1FB} flag_sv sv el_salvador flag-sv
\u{1F1F8}\u{1F1FD} flag_sx sx sint_maarten flag-sx
\u{1F1F8}\u{1F1FE} flag_sy sy syria flag-sy
\u{1F1F8}\u{1F1FF} flag_sz sz swaziland flag-sz
\u{1F1F9}\u{1F1E6} flag_ta ta tristan_da_cunha flag-ta
\u{1F1F9}\u{1F1E8} flag_tc tc turks_caicos_islands flag-tc
\u{1F1F9}\u{1F1E9} flag_td td chad flag-td
\u{1F1F9}\u{1F1EB} flag_tf tf french_southern_territories flag-tf
\u{1F1F9}\u{1F1EC} flag_tg tg togo flag-tg
\u{1F1F9}\u{1F1ED} flag_th th thailand flag-th
\u{1F1F9}\u{1F1EF} flag_tj tj tajikistan flag-tj
\u{1F1F9}\u{1F1F0} flag_tk tk tokelau flag-tk
\u{1F1F9}\u{1F1F1} flag_tl tl timor_leste flag-tl
\u{1F1F9}\u{1F1F2} flag_tm turkmenistan flag-tm
\u{1F1F9}\u{1F1F3} flag_tn tn tunisia flag-tn
\u{1F1F9}\u{1F1F4} flag_to to tonga flag-to
\u{1F1F9}\u{1F1F7} flag_tr tr flag-tr
\u{1F1F9}\u{1F1F9} flag_tt tt trinidad_tobago flag-tt
\u{1F1F9}\u{1F1FB} flag_tv tuvalu flag-tv
\u{1F1F9}\u{1F1FC} flag_tw tw taiwan flag-tw
\u{1F1F9}\u{1F1FF} flag_tz tz tanzania flag-tz
\u{1F1FA}\u{1F1E6} flag_ua ua ukraine flag-ua
\u{1F1FA}\u{1F1EC} flag_ug ug uganda flag-ug
\u{1F1FA}\u{1F1F2} flag_um um us_outlying_islands flag-um
\u{1F1FA}\u{1F1F3} united_nations flag-un
\u{1F1FA}\u{1F1F8} flag_us us flag-us
\u{1F1FA}\u{1F1FE} flag_uy uy uruguay flag-uy
\u{1F1FA}\u{1F1FF} flag_uz uz uzbekistan flag-uz
\u{1F1FB}\u{1F1E6} flag_va va vatican_city flag-va
\u{1F1FB}\u{1F1E8} flag_vc vc st_vincent_grenadines flag-vc
\u{1F1FB}\u{1F1EA} flag_ve ve venezuela flag-ve
\u{1F1FB}\u{1F1EC} flag_vg vg british_virgin_islands flag-vg
\u{1F1FB}\u{1F1EE} flag_vi vi us_virgin_islands flag-vi
\u{1F1FB}\u{1F1F3} flag_vn vn vietnam flag-vn
\u{1F1FB}\u{1F1FA} flag_vu vu vanuatu flag-vu
\u{1F1FC}\u{1F1EB} flag_wf wf wallis_futuna flag-wf
\u{1F1FC}\u{1F1F8} flag_ws ws samoa flag-ws
\u{1F1FD}\u{1F1F0} flag_xk xk kosovo flag-xk
\u{1F1FE}\u{1F1EA} flag_ye ye yemen flag-ye
\u{1F1FE}\u{1F1F9} flag_yt yt mayotte flag-yt
\u{1F1FF}\u{1F1E6} flag_za za south_africa flag-za
\u{1F1FF}\u{1F1F2} flag_zm zm zambia flag-zm
\u{1F1FF}\u{1F1FC} flag_zw zw zimbabwe flag-zw
\u{1F3F4}\u{E0067}\u{E0062}\u{E0065}\u{E006E}\u{E0067}\u{E007F} england flag-england
\u{1F3F4}\u{E0067}\u{E0062}\u{E0073}\u{E0063}\u{E0074}\u{E007F} scotland flag-scotland
\u{1F3F4}\u{E0067}\u{E0062}\u{E0077}\u{E006C}\u{E0073}\u{E007F} wales flag-wales
`;export{_ as default};
