using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Integrations.Cameras;

/// <summary>The current state of the cameras.</summary>
/// <param name="SetUp">False if Frigate is not configured.</param>
/// <param name="Simulated">True for the demo's cameras.</param>
/// <param name="Version">The Frigate version.</param>
/// <param name="Error">Why the cameras are unavailable; null if they are available.</param>
/// <param name="UsesMqtt">True if Frigate pushes events over MQTT; otherwise it is polled every five seconds.</param>
/// <param name="Cameras">The cameras, in Frigate's order.</param>
public sealed record CamerasView(
    bool SetUp,
    bool Simulated,
    string? Version,
    string? Error,
    bool UsesMqtt,
    IReadOnlyList<CameraView> Cameras
);

/// <summary>
/// A camera. <c>Still</c>, <c>Live</c> and <c>Playlist</c> are signed URLs that need no token and are valid for at
/// least four minutes.
/// </summary>
/// <param name="Name">The camera's name in Frigate.</param>
/// <param name="Title">The display name.</param>
/// <param name="Enabled">Whether the camera is enabled in Frigate.</param>
/// <param name="Online">Whether the camera delivers frames; null if unknown.</param>
/// <param name="Entrance">Whether visitors at this camera trigger notifications.</param>
/// <param name="Still">URL of the current image.</param>
/// <param name="Live">URL of the live MJPEG stream.</param>
/// <param name="Video">
/// URL of the live fragmented MP4 stream, which requires a token; null if the camera is not in go2rtc.
/// </param>
/// <param name="Playlist">
/// URL of the HLS playlist, delayed by a few seconds, for browsers that cannot play the stream.
/// </param>
public sealed record CameraView(
    string Name,
    string Title,
    bool Enabled,
    bool? Online,
    bool Entrance,
    string Still,
    string Live,
    string? Video,
    string? Playlist
);

/// <summary>
/// An object that a camera detected. Its media URLs need no token and are valid for at least four minutes.
/// </summary>
public sealed record DetectionView(
    string Id,
    string Camera,
    string Label,
    string? Name,
    double? Score,
    IReadOnlyList<string> Zones,
    DateTimeOffset At,
    DateTimeOffset? EndedAt,
    string Thumbnail,
    string? Snapshot,
    string? Clip
);

/// <summary>
/// A page of detections, newest first. Pass <c>Next</c> as <c>before</c> to get the next page; it is null on the last
/// page.
/// </summary>
public sealed record DetectionPage(IReadOnlyList<DetectionView> Items, DateTimeOffset? Next);

/// <summary>A person whom Frigate can recognize.</summary>
/// <param name="Name">The name in Frigate.</param>
/// <param name="ImageCount">The number of training images; null before Frigate 0.16.</param>
/// <param name="Last">The latest detection; null if there is none within Frigate's retention period.</param>
public sealed record FaceView(string Name, int? ImageCount, DetectionView? Last);

/// <summary>Known faces and recent unrecognized people.</summary>
/// <param name="Kept">False if face names are neither read nor stored.</param>
/// <param name="Known">The known faces.</param>
/// <param name="Unknown">The latest detections of unrecognized people.</param>
public sealed record FacesView(bool Kept, IReadOnlyList<FaceView> Known, IReadOnlyList<DetectionView> Unknown);

/// <summary>The Frigate connection settings. Passwords are never returned. <c>Version</c> is for <c>If-Match</c>.</summary>
public sealed record NvrView(
    string Address,
    string? User,
    bool HasPassword,
    string? Fingerprint,
    BrokerView? Broker,
    long Version
);

public sealed record BrokerView(string Address, string? User, bool HasPassword, string? Fingerprint, string Topic);

/// <summary>The camera settings, for administrators.</summary>
/// <param name="Nvr">Null if Frigate is not configured.</param>
/// <param name="Rules">The notification and privacy rules.</param>
/// <param name="Cameras">All cameras, with their display names and whether each is an entrance.</param>
/// <param name="UsesMqtt">Whether Frigate pushes events over MQTT.</param>
/// <param name="BrokerError">Why no events arrive over MQTT.</param>
public sealed record CameraSettingsView(
    NvrView? Nvr,
    CameraRules Rules,
    IReadOnlyList<CameraView> Cameras,
    bool UsesMqtt,
    string? BrokerError
);

/// <summary>
/// Frigate connection settings entered by an administrator. A null password keeps the stored one; an empty password
/// deletes it.
/// </summary>
public sealed record NvrRequest
{
    /// <summary>For example, <c>http://frigate.lan:5000</c>.</summary>
    [Required, MaxLength(300)]
    public required string Address { get; init; }

    [MaxLength(100)]
    public string? User { get; init; }

    [MaxLength(500)]
    public string? Password { get; init; }

    [MaxLength(200)]
    public string? Fingerprint { get; init; }

    /// <summary>The MQTT broker. If null, Frigate is polled every five seconds.</summary>
    public BrokerRequest? Broker { get; init; }

    /// <summary>Saves the settings without testing the connection.</summary>
    public bool SkipTest { get; init; }
}

/// <summary>The MQTT broker to which Frigate publishes its events.</summary>
public sealed record BrokerRequest
{
    /// <summary>For example, <c>mqtts://broker.lan:8883</c>.</summary>
    [Required, MaxLength(300)]
    public required string Address { get; init; }

    [MaxLength(100)]
    public string? User { get; init; }

    [MaxLength(500)]
    public string? Password { get; init; }

    [MaxLength(200)]
    public string? Fingerprint { get; init; }

    /// <summary>Frigate's <c>mqtt.topic_prefix</c>.</summary>
    [MaxLength(100)]
    public string Topic { get; set; } = "frigate";
}

/// <summary>Payload of the <c>camera.person</c> event.</summary>
internal sealed record CameraPersonEventData(
    string Event,
    string Camera,
    string Title,
    string? Who,
    bool Known,
    double? Score,
    string? Zone,
    DateTimeOffset At,
    string Thumbnail,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Simulated = false
);

/// <summary>Payload of the <c>camera.face</c> event.</summary>
internal sealed record CameraFaceEventData(string Name, string Camera, double? Score, string Event, DateTimeOffset At);

/// <summary>
/// Payload of the <c>camera.offline</c> and <c>camera.online</c> events. The camera is null if the event concerns
/// Frigate itself. <c>Reason</c> is the error, if any.
/// </summary>
internal sealed record CameraStatusEventData(string? Camera, string Title, string? Reason);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(CameraRules))]
[JsonSerializable(typeof(NvrSettings))]
[JsonSerializable(typeof(FrigateLoginRequest))]
[JsonSerializable(typeof(CameraPersonEventData))]
[JsonSerializable(typeof(CameraFaceEventData))]
[JsonSerializable(typeof(CameraStatusEventData))]
[JsonSerializable(typeof(Go2rtcMessage))]
internal sealed partial class CamerasJson : JsonSerializerContext;
