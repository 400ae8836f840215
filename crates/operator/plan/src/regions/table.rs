//! The known locations and the round-trip times between them.
//!
//! The times are medians between Azure regions over the 30 days to 2 July 2026
//! (<https://learn.microsoft.com/en-us/azure/networking/azure-network-latency>). Up to Sydney they are the
//! mean of both directions; for later rows they are measured from that row's location. Other clouds have
//! similar but not identical times.

use super::{Place, Region};

const fn place(
    key: &'static str,
    name: &'static str,
    synonyms: &'static [Region],
    others: &'static [Region],
) -> Place {
    Place { key, name, synonyms, others }
}

/// Every location with measured round-trip times.
pub const PLACES: &[Place] = &[
    place(
        "virginia",
        "Virginia",
        &[("us-east-1", "Virginia"), ("us-east4", "Virginia"), ("eastus", "Virginia")],
        &[("us-east1", "South Carolina")],
    ),
    place("texas", "Texas", &[("us-south1", "Texas"), ("southcentralus", "Texas")], &[]),
    place("iowa", "Iowa", &[("us-central1", "Iowa"), ("centralus", "Iowa")], &[]),
    place(
        "california",
        "California",
        &[("us-west-1", "California"), ("westus", "California")],
        &[("us-west2", "Los Angeles")],
    ),
    place(
        "washington",
        "Washington State",
        &[("us-west-2", "Oregon"), ("us-west1", "Oregon"), ("westus2", "Washington State")],
        &[],
    ),
    place("toronto", "Toronto", &[("northamerica-northeast2", "Toronto"), ("canadacentral", "Toronto")], &[]),
    place(
        "sao-paulo",
        "São Paulo",
        &[("sa-east-1", "São Paulo"), ("southamerica-east1", "São Paulo"), ("brazilsouth", "São Paulo")],
        &[],
    ),
    place("ireland", "Ireland", &[("eu-west-1", "Ireland"), ("northeurope", "Ireland")], &[]),
    place(
        "london",
        "London",
        &[("eu-west-2", "London"), ("europe-west2", "London"), ("uksouth", "London")],
        &[("ukwest", "Cardiff")],
    ),
    place(
        "netherlands",
        "Netherlands",
        &[("europe-west4", "Netherlands"), ("westeurope", "Netherlands")],
        &[("europe-west1", "Belgium")],
    ),
    place(
        "paris",
        "Paris",
        &[("eu-west-3", "Paris"), ("europe-west9", "Paris"), ("francecentral", "Paris")],
        &[],
    ),
    place(
        "frankfurt",
        "Frankfurt",
        &[("eu-central-1", "Frankfurt"), ("europe-west3", "Frankfurt"), ("germanywestcentral", "Frankfurt")],
        &[],
    ),
    place(
        "milan",
        "Milan",
        &[("eu-south-1", "Milan"), ("europe-west8", "Milan"), ("italynorth", "Milan")],
        &[("europe-west12", "Turin")],
    ),
    place(
        "sweden",
        "Sweden",
        &[("eu-north-1", "Stockholm"), ("swedencentral", "Sweden")],
        &[("europe-north2", "Stockholm"), ("europe-north1", "Finland")],
    ),
    place("warsaw", "Warsaw", &[("europe-central2", "Warsaw"), ("polandcentral", "Warsaw")], &[]),
    place("dubai", "Dubai", &[("uaenorth", "Dubai")], &[("me-central-1", "Dubai")]),
    place(
        "johannesburg",
        "Johannesburg",
        &[("africa-south1", "Johannesburg"), ("southafricanorth", "Johannesburg")],
        &[],
    ),
    place(
        "pune",
        "Pune",
        &[("ap-south-1", "Mumbai"), ("asia-south1", "Mumbai"), ("centralindia", "Pune")],
        &[("westindia", "Mumbai")],
    ),
    place(
        "singapore",
        "Singapore",
        &[("ap-southeast-1", "Singapore"), ("asia-southeast1", "Singapore"), ("southeastasia", "Singapore")],
        &[],
    ),
    place(
        "hong-kong",
        "Hong Kong",
        &[("ap-east-1", "Hong Kong"), ("asia-east2", "Hong Kong"), ("eastasia", "Hong Kong")],
        &[("asia-east1", "Taiwan")],
    ),
    place(
        "tokyo",
        "Tokyo",
        &[("ap-northeast-1", "Tokyo"), ("asia-northeast1", "Tokyo"), ("japaneast", "Tokyo")],
        &[],
    ),
    place(
        "seoul",
        "Seoul",
        &[("ap-northeast-2", "Seoul"), ("asia-northeast3", "Seoul"), ("koreacentral", "Seoul")],
        &[],
    ),
    place(
        "sydney",
        "Sydney",
        &[("ap-southeast-2", "Sydney"), ("australia-southeast1", "Sydney"), ("australiaeast", "Sydney")],
        &[],
    ),
    place("southern-virginia", "Southern Virginia", &[], &[("eastus2", "Southern Virginia")]),
    place(
        "chicago",
        "Chicago",
        &[],
        &[("northcentralus", "Chicago"), ("us-east-2", "Ohio"), ("us-east5", "Ohio")],
    ),
    place("phoenix", "Phoenix", &[], &[("westus3", "Phoenix"), ("us-west4", "Las Vegas")]),
    place(
        "quebec",
        "Quebec",
        &[],
        &[("canadaeast", "Quebec"), ("ca-central-1", "Montreal"), ("northamerica-northeast1", "Montreal")],
    ),
    place(
        "mexico",
        "Mexico",
        &[],
        &[("mx-central-1", "Mexico"), ("northamerica-south1", "Mexico"), ("mexicocentral", "Mexico")],
    ),
    place(
        "zurich",
        "Zurich",
        &[],
        &[("eu-central-2", "Zurich"), ("europe-west6", "Zurich"), ("switzerlandnorth", "Zurich")],
    ),
    place("oslo", "Oslo", &[], &[("norwayeast", "Oslo")]),
    place(
        "israel",
        "Israel",
        &[],
        &[("il-central-1", "Israel"), ("me-west1", "Israel"), ("israelcentral", "Israel")],
    ),
    place("cape-town", "Cape Town", &[], &[("af-south-1", "Cape Town"), ("southafricawest", "Cape Town")]),
    place("chennai", "Chennai", &[], &[("southindia", "Chennai"), ("ap-south-2", "Hyderabad")]),
    place(
        "osaka",
        "Osaka",
        &[],
        &[("ap-northeast-3", "Osaka"), ("asia-northeast2", "Osaka"), ("japanwest", "Osaka")],
    ),
    place(
        "melbourne",
        "Melbourne",
        &[],
        &[
            ("ap-southeast-4", "Melbourne"),
            ("australia-southeast2", "Melbourne"),
            ("australiasoutheast", "Melbourne"),
        ],
    ),
];

/// Round-trip times in milliseconds. Each row has the times from one of [`PLACES`] to all earlier ones.
pub(super) const ROUND_TRIPS: &[&[u16]] = &[
    &[],
    &[38],
    &[31, 26],
    &[74, 39, 46],
    &[78, 57, 42, 31],
    &[21, 54, 29, 64, 62],
    &[120, 140, 150, 173, 180, 132],
    &[74, 104, 104, 136, 140, 78, 174],
    &[80, 113, 108, 144, 146, 81, 182, 13],
    &[86, 121, 114, 152, 147, 92, 189, 19, 14],
    &[90, 113, 118, 146, 151, 90, 190, 20, 10, 16],
    &[95, 125, 122, 153, 158, 99, 198, 27, 17, 14, 12],
    &[98, 134, 126, 162, 160, 98, 204, 36, 28, 25, 21, 14],
    &[100, 132, 129, 160, 162, 107, 202, 34, 31, 30, 39, 28, 37],
    &[102, 134, 130, 166, 170, 108, 204, 36, 30, 24, 30, 23, 26, 25],
    &[184, 208, 195, 251, 256, 175, 282, 128, 119, 115, 114, 120, 112, 144, 114],
    &[220, 242, 242, 275, 281, 230, 322, 172, 163, 168, 158, 165, 171, 188, 184, 107],
    &[204, 244, 228, 225, 218, 202, 306, 148, 137, 140, 137, 142, 136, 162, 149, 33, 136],
    &[236, 200, 198, 173, 166, 224, 338, 176, 168, 172, 162, 168, 164, 190, 184, 80, 180, 60],
    &[212, 172, 177, 151, 144, 198, 316, 231, 199, 203, 191, 196, 187, 215, 203, 108, 210, 88, 37],
    &[172, 128, 136, 109, 102, 156, 264, 228, 228, 235, 228, 235, 233, 251, 248, 147, 248, 126, 73, 49],
    &[193, 153, 159, 134, 126, 180, 286, 238, 239, 244, 238, 244, 242, 260, 255, 138, 240, 122, 66, 39, 30],
    &[
        201, 164, 180, 146, 166, 201, 298, 265, 262, 268, 258, 266, 262, 283, 278, 171, 272, 152, 96, 122,
        104, 131,
    ],
    &[10, 33, 33, 69, 70, 22, 119, 77, 83, 90, 86, 93, 104, 109, 111, 191, 217, 203, 228, 207, 167, 188, 197],
    &[
        20, 38, 15, 49, 47, 19, 139, 91, 98, 101, 106, 111, 114, 119, 119, 191, 233, 218, 206, 184, 144, 166,
        187, 23,
    ],
    &[
        57, 21, 43, 18, 40, 70, 162, 124, 133, 137, 132, 146, 151, 153, 151, 224, 262, 232, 181, 155, 112,
        135, 145, 54, 52,
    ],
    &[
        33, 64, 41, 74, 72, 15, 135, 76, 80, 89, 88, 96, 96, 104, 106, 174, 232, 201, 230, 207, 169, 190,
        213, 35, 32, 82,
    ],
    &[
        53, 23, 45, 52, 70, 69, 156, 118, 127, 132, 128, 141, 146, 146, 148, 210, 259, 263, 216, 189, 145,
        167, 179, 48, 57, 40, 76,
    ],
    &[
        99, 131, 125, 159, 158, 98, 201, 31, 24, 17, 17, 9, 8, 35, 27, 92, 167, 118, 160, 184, 235, 243, 262,
        98, 115, 149, 93, 141,
    ],
    &[
        95, 127, 123, 155, 152, 101, 196, 28, 24, 22, 31, 22, 33, 13, 28, 117, 183, 153, 184, 213, 245, 254,
        273, 100, 112, 148, 97, 142, 28,
    ],
    &[
        122, 152, 148, 183, 183, 124, 223, 83, 58, 69, 55, 61, 48, 84, 63, 120, 195, 150, 179, 209, 247, 240,
        269, 126, 138, 171, 120, 169, 51, 79,
    ],
    &[
        204, 228, 228, 257, 264, 214, 306, 156, 148, 150, 143, 149, 156, 172, 169, 123, 21, 151, 196, 227,
        265, 257, 286, 201, 218, 247, 210, 243, 152, 168, 179,
    ],
    &[
        231, 230, 230, 202, 195, 224, 318, 160, 149, 151, 153, 152, 141, 172, 160, 45, 147, 21, 38, 68, 105,
        98, 128, 233, 241, 213, 215, 246, 143, 156, 157, 163,
    ],
    &[
        178, 135, 143, 115, 107, 163, 270, 229, 228, 232, 227, 224, 235, 251, 247, 138, 238, 118, 66, 48, 11,
        19, 110, 172, 150, 119, 171, 151, 214, 238, 240, 255, 98,
    ],
    &[
        209, 174, 189, 151, 172, 211, 309, 264, 261, 265, 258, 266, 265, 281, 278, 163, 265, 141, 89, 119,
        115, 138, 16, 208, 198, 158, 218, 190, 237, 260, 263, 281, 122, 120,
    ],
];
