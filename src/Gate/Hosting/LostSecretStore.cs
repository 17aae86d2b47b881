using System.Data.Common;
using Jarvis.Integrations.Cameras;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Home;
using Jarvis.Integrations.Hosts;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Gate.Hosting;

/// <summary>A secret that a configured feature needs but no longer has.</summary>
/// <param name="Name">Such as "the API token of the cluster Home". Every signed-in user can read it, so it names no user.</param>
/// <param name="Warning">The name and the next step, for administrators.</param>
internal sealed record LostSecret(string Name, string Warning);

/// <summary>
/// Finds the secrets to enter again after <c>jarvis accept-loss secrets.key</c>. The list is derived from the stored
/// settings, so an entry ends when its secret is replaced or its feature is removed.
/// </summary>
internal sealed class LostSecretStore(
    AppDb db,
    SecretProtector protector,
    LiveClusters clusters,
    SshAccessStore sshAccess,
    CameraSettingsStore cameraSettings
)
{
    /// <summary>Returns null if the settings or the data folder cannot be read.</summary>
    public async Task<List<LostSecret>?> ListAsync(CancellationToken cancellationToken)
    {
        try
        {
            var nvr = await cameraSettings.GetConnectionAsync(cancellationToken);
            return await db.ReadAsync<List<LostSecret>>(
                context => [.. FindMissingFiles(context), .. FindUnreadableValues(context), .. FindQuarantined(nvr)],
                cancellationToken
            );
        }
        catch (Exception e) when (e is DbException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static LostSecret Create(string name, string page, string alternative = "") =>
        new(name, $"Enter {name} again under {page}{alternative}. The stored one is lost.");

    private IEnumerable<LostSecret> FindMissingFiles(AppDbContext context)
    {
        var tokens = new TokenFiles(protector);
        foreach (
            var row in context.Set<ClusterEntity>().ToList().Where(c => c.Address is not null && !tokens.Exists(c.Key))
        )
        {
            yield return Create($"the API token of the cluster {row.Name}", "Settings → Clusters");
        }

        var keys = new ModelKeyFiles(protector);
        foreach (var row in context.Set<ModelEntity>().ToList().Where(m => m.HasKey && !keys.Exists(m.Name)))
        {
            yield return Create($"the API key of the model {row.Name}", "Settings → Models");
        }

        var channels = new ChannelSecrets(protector);
        foreach (
            var row in context
                .Set<ChannelEntity>()
                .ToList()
                .Where(c => c.Secrets.Length > 0 && !channels.Exists($"{c.Id}"))
        )
        {
            yield return Create($"the secret of the notification channel {row.Name}", "Settings → Notifications");
        }

        if (
            context.Set<HomeSettingsEntity>().Any(home => home.Address != null)
            && !new HomeSecrets(protector).Exists(HomeSettingsStore.TokenKey)
        )
        {
            yield return Create("the Home Assistant token", "Settings → Home");
        }
    }

    private IEnumerable<LostSecret> FindUnreadableValues(AppDbContext context)
    {
        foreach (var row in context.Set<PbsServerEntity>().ToList().Where(server => protector.IsLost(server.Token)))
        {
            yield return Create($"the API token of the backup server {row.Name}", "Backups → Backup servers");
        }

        if (context.Set<OidcProviderEntity>().ToList().Exists(provider => IsLost(provider.ProtectedSecret)))
        {
            yield return Create("the client secret for single sign-on", "Settings → Single sign-on");
        }

        foreach (var row in context.Set<SecondFactorEntity>().ToList().Where(factor => IsLost(factor.TotpSecret)))
        {
            yield return new(
                "the authenticator apps of users",
                $"The authenticator app of {row.UserName} no longer works, because its stored secret is lost. "
                    + "Reset the user's second factors under Settings → Users."
            );
        }
    }

    /// <summary>These secrets are optional, so only the quarantine shows that they existed.</summary>
    private IEnumerable<LostSecret> FindQuarantined(NvrSettings? nvr)
    {
        const string Dismiss = ", or move the quarantine folder out of the data folder if it is no longer needed";
        var cameras = new CameraSecrets(protector);
        if (nvr?.User is not null && cameras.IsQuarantined(CameraSecrets.Nvr))
        {
            yield return Create("the Frigate password", "Settings → Cameras");
        }

        if (nvr?.Broker?.User is not null && cameras.IsQuarantined(CameraSecrets.Broker))
        {
            yield return Create("the password of Frigate's MQTT broker", "Settings → Cameras");
        }

        if (new ChannelSecrets(protector).IsQuarantined(Heartbeat.SecretName))
        {
            yield return Create("the heartbeat address", "Settings → Notifications", Dismiss);
        }

        var connections = new ConnectionFiles(protector);
        foreach (var name in (string[])[ConnectionFiles.SpeechToText, ConnectionFiles.TextToSpeech])
        {
            if (connections.IsQuarantined(name))
            {
                yield return Create($"the {name} server", "Settings → Speech servers", Dismiss);
            }
        }

        if (connections.IsQuarantined(ConnectionFiles.WebSearch))
        {
            yield return Create("the search engine", "Settings → Web search", Dismiss);
        }

        foreach (var cluster in clusters.All.Where(cluster => sshAccess.IsLost(cluster.Key)))
        {
            yield return new(
                $"the SSH key of the cluster {cluster.Entry.Name}",
                $"The SSH key of the cluster {cluster.Entry.Name} is lost. Set up SSH again under Settings → SSH{Dismiss}."
            );
        }
    }

    private bool IsLost(string? value) => value is not null && protector.IsLost(value);
}
