using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Rules for visitor notifications and for sending images outside the local network. The properties have setters
/// because init-only properties would lose their defaults when omitted from JSON.
/// </summary>
public sealed partial record CameraRules
{
    internal const int MaxCameras = 200;

    internal static readonly DocumentKind<CameraRules> Kind = new("camera-rules", CamerasJson.Default.CameraRules)
    {
        Default = _ => new(),
        Validate = Validate,
        IsEditable = true,
    };

    /// <summary>Sends a notification when a person arrives at an entrance.</summary>
    public bool Alerts { get; set; } = true;

    /// <summary>The entrance cameras. If null, entrances are inferred from the camera names.</summary>
    [MaxLength(MaxCameras)]
    public IReadOnlyList<string>? Entrances { get; set; }

    /// <summary>The cooldown, in minutes, after a notification for a camera.</summary>
    [Range(0, 1_440)]
    public int PauseMinutes { get; set; } = 5;

    /// <summary>Uses the names of faces that Frigate recognizes. If false, names are neither read nor stored.</summary>
    public bool Faces { get; set; } = true;

    /// <summary>The cameras whose images may be sent to a model outside the local network.</summary>
    [MaxLength(MaxCameras)]
    public IReadOnlyList<string> Cloud { get; set; } = [];

    /// <summary>
    /// The name of the configured model that analyzes images; null for any model with vision support.
    /// </summary>
    [MaxLength(60)]
    public string? Model { get; set; }

    internal bool IsEntrance(string camera) => Entrances?.Contains(camera) ?? EntranceNamePattern().IsMatch(camera);

    private static ApiError? Validate(CameraRules rules)
    {
        // JSON deserialization can set non-nullable properties to null.
        if (rules.Cloud is null)
        {
            return ApiError.BadRequest(
                "CAMERA_SETTINGS",
                "cloud must be a list of camera names, such as [\"front_door\"], or [] for none."
            );
        }

        var invalidName = rules
            .Cloud.Concat(rules.Entrances ?? [])
            .Select(name => name ?? "(null)")
            .FirstOrDefault(name => !FrigateDetection.IsValidCameraName(name));
        return invalidName is null
            ? null
            : ApiError.BadRequest(
                "CAMERA_UNKNOWN",
                $"{PlainText.Shown(invalidName, 64)} is not a valid camera name. Use only letters, digits, underscores and dashes."
            );
    }

    // Matches whole words only, so that outdoor_pool and indoor_kitchen do not count as doors.
    [GeneratedRegex(
        @"(?:\A|[_\-0-9])(?:front|back|rear|side|main|house|garage)?"
            + @"(?:door|doorbell|doorway|porch|entry|entryway|entrance|gate|gateway|drive|driveway)s?(?:cam|camera)?"
            + @"(?:\z|[_\-0-9])",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex EntranceNamePattern();
}
