using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Connections;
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
    IEnumerable<IConnectionStore> connections
)
{
    /// <summary>Returns null if the settings or the data folder cannot be read.</summary>
    public async Task<List<LostSecret>?> ListAsync(CancellationToken cancellationToken)
    {
        try
        {
            var factors = await db.ReadAsync(SecondFactorStore.ListTotpSecrets, cancellationToken);
            return [.. FindInConnections(), .. FindAuthenticatorApps(factors), .. FindQuarantined()];
        }
        catch (Exception e) when (e is DbException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static LostSecret Create(string name, string page, string alternative = "") =>
        new(name, $"Enter {name} again under {page}{alternative}. The stored one is lost.");

    private IEnumerable<LostSecret> FindInConnections() =>
        connections
            .SelectMany(store => store.ListLostSecrets(), (store, name) => Create(name, store.Page))
            .OrderBy(secret => secret.Name, StringComparer.Ordinal);

    private IEnumerable<LostSecret> FindAuthenticatorApps(List<SecondFactorRow> factors) =>
        from factor in factors
        where protector.IsLost(factor.TotpSecret!)
        select new LostSecret(
            "the authenticator apps of users",
            $"The authenticator app of {factor.UserName} no longer works, because its stored secret is lost. "
                + "Reset the user's second factors under Settings → Users."
        );

    /// <summary>These secrets are optional, so only the quarantine shows that they existed.</summary>
    private IEnumerable<LostSecret> FindQuarantined()
    {
        const string Dismiss = ", or move the quarantine folder out of the data folder if it is no longer needed";
        if (new ChannelSecrets(protector).IsQuarantined(Heartbeat.SecretName))
        {
            yield return Create("the heartbeat address", "Settings → Notifications", Dismiss);
        }

        foreach (var cluster in clusters.All.Where(cluster => sshAccess.IsLost(cluster.Key)))
        {
            yield return new(
                $"the SSH key of the cluster {cluster.Entry.Name}",
                $"The SSH key of the cluster {cluster.Entry.Name} is lost. Set up SSH again under Settings → SSH{Dismiss}."
            );
        }
    }
}
