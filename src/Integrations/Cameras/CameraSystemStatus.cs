namespace Jarvis.Integrations.Cameras;

/// <summary>The current status of Frigate and its cameras.</summary>
internal sealed record CameraSystemStatus
{
    public bool IsConfigured { get; init; }
    public bool IsSimulated { get; init; }
    public string? Version { get; init; }

    /// <summary>Why the cameras are unavailable; null if they are available.</summary>
    public string? Error { get; init; }

    /// <summary>True if Frigate pushes events over MQTT; otherwise it is polled every few seconds.</summary>
    public bool IsMqttActive { get; init; }

    /// <summary>Why no events arrive over MQTT; null if they do, or if no broker is configured.</summary>
    public string? BrokerError { get; init; }
    public IReadOnlyList<CameraStatus> Cameras { get; init; } = [];
}

/// <param name="Name">The camera's name in Frigate.</param>
/// <param name="Title">The display name.</param>
/// <param name="Enabled">Whether the camera is enabled in Frigate.</param>
/// <param name="Online">Whether the camera delivers frames; null if unknown.</param>
/// <param name="Stream">The go2rtc stream name; null if the camera is not in go2rtc.</param>
internal sealed record CameraStatus(string Name, string Title, bool Enabled, bool? Online, string? Stream);
