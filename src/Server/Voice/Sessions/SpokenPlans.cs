using System.Collections.Concurrent;
using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Voice;

/// <summary>Holds the plan that was last read aloud to each user, which is the only one that a spoken "yes" confirms.</summary>
internal sealed class SpokenPlans(TimeProvider time) : IPlanDelivery
{
    private readonly ConcurrentDictionary<string, (string ApprovalId, DateTimeOffset HeardAt)> _plans = new(
        StringComparer.Ordinal
    );

    public void Add(string userName, string approvalId, DateTimeOffset heardAt) =>
        _plans[userName] = (approvalId, heardAt);

    public bool Handles(string channel) => channel is VoiceService.Channel;

    public Task<bool> HasDeliveredAsync(string userName, string approvalId, CancellationToken cancellationToken) =>
        Task.FromResult(
            _plans.TryGetValue(userName, out var plan)
                && plan.ApprovalId == approvalId
                && plan.HeardAt <= time.GetUtcNow()
        );
}
