using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>The web UI reloads a record once per event, so a read that follows an event must include its change.</summary>
[WithWorkers(WorkerGroups.Monitoring)]
public sealed class ReadAfterEventTests
{
    [Fact]
    public async Task An_incident_is_read_as_resolved_once_its_resolved_event_is_published()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        await using var server = await TestServer.StartAsync();
        var incidents = server.Services.GetRequiredService<IncidentStore>();
        var now = server.Services.GetRequiredService<TimeProvider>().GetUtcNow();
        var incident = await incidents.OpenAsync(
            new()
            {
                Id = incidents.NewId(),
                State = IncidentState.Verifying,
                Kind = AlertKinds.GuestCrashed,
                Cluster = "lab",
                Target = "guest/102",
                Name = "db (102)",
                Severity = AlertSeverity.Critical,
                Summary = "db (102) crashed.",
                Alerts = ["alert"],
                OpenedAt = now,
            },
            cancellationToken
        );

        // Occupy the database writer, so that the event is published while the record is still the old one.
        var writerBusy = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var releaseWriter = new ManualResetEventSlim();
        var slowWrite = Task.Run(
            () =>
                server
                    .Services.GetRequiredService<AppDb>()
                    .WriteAsync(
                        _ =>
                        {
                            writerBusy.SetResult();
                            releaseWriter.Wait(cancellationToken);
                        },
                        cancellationToken
                    ),
            cancellationToken
        );
        await writerBusy.Task.WaitAsync(cancellationToken);

        Task<Incident?> resolving;
        Task<Incident?> found;
        Task<IReadOnlyList<Incident>> open;
        try
        {
            var published = WaitForEventAsync(server, "incident.resolved", cancellationToken);
            resolving = incidents.ChangeAsync(
                incident.Id,
                "incident.resolved",
                "db (102) is running again.",
                current => current with { State = IncidentState.Resolved, ResolvedAt = now },
                null,
                cancellationToken
            );
            await published;
            found = incidents.Entries.FindAsync(incident.Id, cancellationToken);
            open = incidents.Entries.ListAsync("lab", open: true, null, 10, cancellationToken);
        }
        finally
        {
            releaseWriter.Set();
        }

        await Task.WhenAll(slowWrite, resolving);
        Assert.Equal(IncidentState.Resolved, (await found)?.State);
        Assert.Empty(await open);
    }

    private static async Task WaitForEventAsync(TestServer server, string type, CancellationToken cancellationToken)
    {
        await foreach (var row in server.Services.GetRequiredService<EventLog>().SubscribeAsync(cancellationToken))
        {
            if (row.Event.Type == type)
            {
                return;
            }
        }

        Assert.Fail($"The event log stopped before {type} was published.");
    }
}
