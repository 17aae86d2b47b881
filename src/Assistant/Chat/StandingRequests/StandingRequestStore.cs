using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Stores the standing requests that have not ended, with their times in UTC.</summary>
internal sealed class StandingRequestStore(Documents<StandingRequest> requests) : IGuestData
{
    [Limit("Open standing requests")]
    internal const int MaxRequests = 200;

    [Limit("Open standing requests per user")]
    internal const int MaxRequestsPerUser = 20;
    internal const int MaxRemindersPerUser = 100;

    public static readonly DocumentKind<StandingRequest> Kind = new(
        "standing-request",
        AgentJson.Default.StandingRequest
    )
    {
        Id = request => FormatId(request.Id),
        Owner = request => request.UserName,
        Cluster = request => request.Cluster,
        ClusterLabel = "Standing requests",
        Vmid = request => ResourceRef.Parse(request.Target).Vmid,
    };

    /// <summary>Returns the request with its ID, or null if a limit has been reached. Reminders are counted separately.</summary>
    public Task<StandingRequest?> AddAsync(StandingRequest request, CancellationToken cancellationToken) =>
        requests.Db.WriteAsync(
            connection =>
            {
                var similar = requests.List(connection).FindAll(other => IsReminder(other) == IsReminder(request));
                var maxPerUser = IsReminder(request) ? MaxRemindersPerUser : MaxRequestsPerUser;
                if (
                    similar.Count >= MaxRequests
                    || similar.Count(other => other.UserName == request.UserName) >= maxPerUser
                )
                {
                    return null;
                }

                var added = request with
                {
                    Id = requests.NextId(connection),
                    ExpiresAt = request.ExpiresAt.ToUniversalTime(),
                    NextRunAt = request.NextRunAt?.ToUniversalTime(),
                };
                return requests.Save(connection, added).Value;
            },
            cancellationToken
        );

    /// <summary>Returns the requests of all users, oldest first.</summary>
    public Task<List<StandingRequest>> ListAsync(CancellationToken cancellationToken) =>
        requests.ListAsync(DocumentFilter.All, cancellationToken);

    public Task<StandingRequest?> FindAsync(long id, CancellationToken cancellationToken) =>
        requests.FindAsync(FormatId(id), cancellationToken);

    /// <summary>Saves the results of a check. A request that was cancelled meanwhile stays deleted.</summary>
    public Task SaveChecksAsync(IReadOnlyList<StandingRequest> results, CancellationToken cancellationToken) =>
        requests.Db.WriteAsync(
            connection =>
            {
                foreach (var result in results)
                {
                    requests.Update(connection, FormatId(result.Id), stored =>
                        stored with
                        {
                            ObservationsJson = result.ObservationsJson,
                            NextRunAt = result.NextRunAt?.ToUniversalTime(),
                            PendingReport = result.PendingReport,
                            Question = result.Question,
                        }
                    );
                }
            },
            cancellationToken
        );

    public Task SetConversationAsync(long id, string conversation, CancellationToken cancellationToken) =>
        requests.UpdateAsync(
            FormatId(id),
            request => request with { ConversationId = conversation },
            cancellationToken
        );

    /// <summary>Records that the pending report was delivered, which ends a request without a further run.</summary>
    public Task CompleteReportAsync(long id, CancellationToken cancellationToken) =>
        requests.Db.WriteAsync(
            connection =>
            {
                if (requests.Find(connection, FormatId(id)) is { NextRunAt: not null } request)
                {
                    requests.Save(connection, request with { PendingReport = null });
                }
                else
                {
                    requests.Delete(connection, FormatId(id));
                }
            },
            cancellationToken
        );

    public Task RemoveAsync(long id, CancellationToken cancellationToken) =>
        requests.DeleteAsync(FormatId(id), cancellationToken);

    /// <summary>Only counts them, because a request is visible only to its owner.</summary>
    public async Task<IReadOnlyList<GuestDataItem>> DescribeAsync(GuestKey guest, CancellationToken cancellationToken)
    {
        var count = (await requests.ListAsync(new(guest.Cluster, guest.Vmid), cancellationToken)).Count;
        return count > 0 ? [new($"Standing requests ({count})")] : [];
    }

    /// <summary>The declaration of <see cref="Kind"/> deletes them.</summary>
    Task IGuestData.DeleteAsync(GuestKey guest, CancellationToken cancellationToken) => Task.CompletedTask;

    private static string FormatId(long id) => id.ToString(CultureInfo.InvariantCulture);

    private static bool IsReminder(StandingRequest request) => request.Kind is StandingRequestKind.Reminder;
}
