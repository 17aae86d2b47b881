using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Warns before Jarvis's own API token or its user expires. Afterwards, Proxmox only says that authentication failed.</summary>
[AlertKind(Kind, "has an API token that expires soon", Cleared = "The API token of {name} no longer expires soon.")]
internal sealed class TokenExpiryCheck(ClusterReaders readers, TimeProvider time) : IAlertCheck
{
    public const string Kind = "token-expiring";

    [Limit("Time before the API token's expiry that raises a warning")]
    private static readonly TimeSpan WarningTime = TimeSpan.FromDays(14);

    [Limit("Time before the API token's expiry that is critical")]
    private static readonly TimeSpan CriticalTime = TimeSpan.FromDays(3);

    public TimeSpan Interval => TimeSpan.FromHours(1);

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        if (readers.GetTokenId(context.Cluster).Split('!') is not [var user, var token])
        {
            return [];
        }

        // An auditor may read the user, but not the token's own path.
        var expiries = await readers
            .For(context.Cluster, CallerScope.Jarvis)
            .TryReadInBackgroundAsync<(string Subject, string Command, DateTimeOffset? At)[]>(
                async client =>
                {
                    var account = await client.GetJsonAsync("/access/users/{userid}", [user], [], cancellationToken);
                    return
                    [
                        (
                            $"API token {user}!{token}",
                            $"pveum user token modify {user} {token}",
                            ReadExpiry(account, "tokens", token)
                        ),
                        ($"user {user} of Jarvis's API token", $"pveum user modify {user}", ReadExpiry(account)),
                    ];
                },
                cancellationToken
            );
        if (expiries is null)
        {
            return [.. context.Previous.Select(condition => condition with { Measurement = MeasuredItem.Missing })];
        }

        var now = time.GetUtcNow();
        if (
            expiries.Where(expiry => expiry.At - now < WarningTime).OrderBy(expiry => expiry.At).ToList()
            is not [var first, ..]
        )
        {
            return [];
        }

        var command = $"{first.Command} --expire $(date -d '+90 days' +%s)";
        var advice =
            $"Extend it on a node with \"{command}\". If the datacenter's token policy "
            + "forbids that, create a new token and give it to Jarvis.";
        return
        [
            new(
                Kind,
                ResourceRef.Cluster,
                null,
                context.Cluster.Entry.Name,
                first.At - now < CriticalTime ? AlertSeverity.Critical : AlertSeverity.Warning,
                $"The {first.Subject} expires on {Timestamps.FormatExact(first.At)}. Jarvis can then no longer read {context.Cluster.Entry.Name}.",
                [Evidence.ForAdvice(advice)]
            )
            {
                Facts = AlertFacts.Write(new KnownErrorFacts(null) { Command = new(FixCommand.AnyNode, command) }),
            },
        ];
    }

    /// <summary>Returns null for an expiry of 0, which means never.</summary>
    private static DateTimeOffset? ReadExpiry(JsonElement item, params string[] path)
    {
        foreach (var name in path.Append("expire"))
        {
            if (item.ValueKind is not JsonValueKind.Object || !item.TryGetProperty(name, out item))
            {
                return null;
            }
        }

        return long.TryParse(item.ToString(), CultureInfo.InvariantCulture, out var seconds)
            ? UnixTime.FromSeconds(seconds)
            : null;
    }
}
