using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Cameras;

/// <summary>Saves the camera rules, and records which images may now leave the local network.</summary>
internal sealed class CameraRulesService(Documents<CameraRules> cameraRules, EventLog events)
{
    public async Task<Result<Versioned<CameraRules>, ApiError>> SaveAsync(
        CameraRules rules,
        long? version,
        string actor,
        CancellationToken cancellationToken
    )
    {
        IReadOnlyList<string> previousCloud = [];
        var saved = await cameraRules.Db.WriteAsync(
            database =>
            {
                previousCloud = cameraRules.FindCached()?.Cloud ?? [];
                var merged = cameraRules.Merge(database, rules, version);
                return merged.Failed ? merged : cameraRules.Save(database, merged.Value.Value);
            },
            cancellationToken
        );
        if (saved.Failed)
        {
            return saved;
        }

        events.PostUserEvent("camera.settings", Severity.Info, actor, "Updated the camera rules.");
        var added = saved.Value.Value.Cloud.Except(previousCloud).ToList();
        if (added.Count > 0)
        {
            events.PostUserEvent(
                "camera.settings",
                Severity.Warning,
                actor,
                $"Images from {string.Join(", ", added)} may now be sent to models outside the local network."
            );
        }

        return saved;
    }
}
