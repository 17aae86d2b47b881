using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Assistant.Chat;

/// <summary>Stores the standing requests that have not ended.</summary>
internal sealed class StandingRequestStore(AppDb db) : IGuestData
{
    [Limit("Open standing requests")]
    internal const int MaxRequests = 200;

    [Limit("Open standing requests per user")]
    internal const int MaxRequestsPerUser = 20;
    internal const int MaxRemindersPerUser = 100;

    private long _additions;

    /// <summary>Changes after a request is added, so that a reader who found none need not look again until then.</summary>
    public long Version => Interlocked.Read(ref _additions);

    /// <summary>Sets the request's ID. Returns false if a limit has been reached. Reminders are counted separately.</summary>
    public async Task<bool> TryAddAsync(StandingRequestEntity request, CancellationToken cancellationToken)
    {
        try
        {
            return await db.WriteAsync(
                context =>
                {
                    var isReminder = request.Kind is StandingRequestKind.Reminder;
                    var maxPerUser = isReminder ? MaxRemindersPerUser : MaxRequestsPerUser;
                    var requests = context
                        .Set<StandingRequestEntity>()
                        .Where(e => (e.Condition == null && e.Schedule == null) == isReminder);
                    if (
                        requests.Count() >= MaxRequests
                        || requests.Count(e => e.UserName == request.UserName) >= maxPerUser
                    )
                    {
                        return false;
                    }

                    context.Insert(request);
                    return true;
                },
                cancellationToken
            );
        }
        finally
        {
            Interlocked.Increment(ref _additions);
        }
    }

    /// <summary>Returns the requests of all users, oldest first.</summary>
    public Task<List<StandingRequestEntity>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<StandingRequestEntity>().OrderBy(e => e.Id).ToList(), cancellationToken);

    public Task<StandingRequestEntity?> FindAsync(long id, CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Find<StandingRequestEntity>(id), cancellationToken);

    /// <summary>Saves the results of a check. A request that was cancelled meanwhile stays deleted.</summary>
    public Task SaveChecksAsync(IReadOnlyList<StandingRequestEntity> requests, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                foreach (var request in requests)
                {
                    Select(context, request.Id)
                        .ExecuteUpdate(s =>
                            s.SetProperty(e => e.ObservationsJson, request.ObservationsJson)
                                .SetProperty(e => e.NextRunAt, request.NextRunAt)
                                .SetProperty(e => e.PendingReport, request.PendingReport)
                                .SetProperty(e => e.Question, request.Question)
                        );
                }
            },
            cancellationToken
        );

    public Task SetConversationAsync(long id, string conversation, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => Select(context, id).ExecuteUpdate(s => s.SetProperty(e => e.ConversationId, conversation)),
            cancellationToken
        );

    /// <summary>Records that the pending report was delivered, which ends a request without a further run.</summary>
    public Task CompleteReportAsync(long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                Select(context, id).Where(e => e.NextRunAt == null).ExecuteDelete();
                Select(context, id).ExecuteUpdate(s => s.SetProperty(e => e.PendingReport, (string?)null));
            },
            cancellationToken
        );

    public Task RemoveAsync(long id, CancellationToken cancellationToken) =>
        db.WriteAsync(context => Select(context, id).ExecuteDelete(), cancellationToken);

    /// <summary>Only counts them, because a request is visible only to its owner.</summary>
    public async Task<IReadOnlyList<GuestDataItem>> DescribeAsync(
        GuestKey guest,
        CancellationToken cancellationToken
    ) =>
        await db.ReadAsync(context => Select(context, guest).Count(), cancellationToken) is > 0 and var count
            ? [new($"Standing requests ({count})")]
            : [];

    public Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        db.WriteAsync(context => Select(context, guest).ExecuteDelete(), cancellationToken);

    private static IQueryable<StandingRequestEntity> Select(AppDbContext context, long id) =>
        context.Set<StandingRequestEntity>().Where(e => e.Id == id);

    private static IQueryable<StandingRequestEntity> Select(AppDbContext context, GuestKey guest)
    {
        var target = ResourceRef.Guest(guest.Vmid).ToString();
        return context.Set<StandingRequestEntity>().Where(e => e.Cluster == guest.Cluster && e.Target == target);
    }
}
