using Jarvis.Integrations.Cameras;
using Jarvis.Integrations.Home;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Connects the chat to the smart home and the cameras.</summary>
internal sealed class HomeDeviceDirectory(
    HomeDeviceController devices,
    HomeSettingsStore homeSettings,
    CameraQueryService cameras
)
{
    /// <summary>Returns the safety gate targets that a text refers to.</summary>
    public IReadOnlyList<Target> Find(string text) =>
        AmbientScope.Current is null ? [.. devices.Find(text).Select(device => device.Target)] : [];

    /// <summary>Returns the names of all known cameras and devices.</summary>
    // The smart home is not part of any scope.
    public HomeEntityNames GetNames() => AmbientScope.Current is null ? GetAllNames() : HomeEntityNames.None;

    private HomeEntityNames GetAllNames() =>
        new(
            [.. cameras.Status.Cameras.Select(camera => new HomeEntityName(camera.Name, camera.Title))],
            [.. homeSettings.Settings.Entities.Select(entity => new HomeEntityName(entity.Id, entity.Name))]
        );
}
