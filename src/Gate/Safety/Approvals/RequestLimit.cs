namespace Jarvis.Safety;

/// <summary>Identifies callers for the limit on approval requests, and reports those that reach it.</summary>
internal sealed class RequestLimit(KernelContext context)
{
    [Limit("Minimum time between two warnings that a caller has made too many requests")]
    private static readonly TimeSpan ReportInterval = TimeSpan.FromMinutes(15);
    private readonly Lock _lock = new();
    private readonly Dictionary<string, DateTimeOffset> _reportedAt = new(StringComparer.Ordinal);

    /// <summary>
    /// Returns the actor names that share one limit: an API key over REST and MCP, or a user and their assistant.
    /// </summary>
    public static (string Direct, string Assisted) GetActors(Caller caller) =>
        caller switch
        {
            Caller.ApiKey key => (key.Actor, $"mcp:{key.Key}"),
            Caller.McpClient client => ($"key:{client.Key}", client.Actor),
            Caller.Operator user => (user.Actor, $"model:{user.User}"),
            Caller.Model model => ($"person:{model.User}", model.Actor),
            _ => (caller.Actor, caller.Actor),
        };

    /// <summary>Reports a refusal caused by the limit, at most once per caller in 15 minutes.</summary>
    public void ReportIfReached(Caller caller, Verdict verdict)
    {
        if (verdict != SafetyGate.TooManyRequests || !TryStartInterval(GetActors(caller).Direct))
        {
            return;
        }

        context.Host.Tell(
            new Notice(
                NoticeKind.RequestLimitReached,
                null,
                $"Approval requests from {PlainText.Shown(caller.Actor, 100)} exceeded the limit of "
                    + $"{context.Rules.Options.RequestsPerMinute} per minute and were refused. Check the audit log."
            )
            {
                Actor = caller.Actor,
                Person = caller.Person,
                RequestsPerMinute = context.Rules.Options.RequestsPerMinute,
            }
        );
    }

    private bool TryStartInterval(string actor)
    {
        var now = context.Clock.Now;
        lock (_lock)
        {
            foreach (var expired in _reportedAt.Where(entry => now - entry.Value >= ReportInterval).ToList())
            {
                _reportedAt.Remove(expired.Key);
            }

            return _reportedAt.TryAdd(actor, now);
        }
    }
}
