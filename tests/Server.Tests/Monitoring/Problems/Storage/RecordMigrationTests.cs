using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.Monitoring)]
public sealed class RecordMigrationTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Each_old_record_gets_one_new_event_and_the_alert_gets_the_silence_of_its_incident()
    {
        var until = new DateTimeOffset(2099, 1, 1, 0, 0, 0, TimeSpan.Zero);
        Evidence state = new("state", "stopped", "running");
        var oldAlert = OldRecordConverterTests.CreateAlert("guest-crashed", state);
        var oldIncident = OldRecordConverterTests.CreateIncident(state, new("guest agent", "answered"));
        oldAlert["clearedAt"] = oldAlert["raisedAt"]!.DeepClone();
        oldIncident["resolvedAt"] = oldIncident["openedAt"]!.DeepClone();
        oldIncident["acknowledgedBy"] = "anna";
        oldIncident["silencedUntil"] = until;
        await using (var server = await StartAsync())
        {
            await LoadAsync(server);
            await AppendAsync(server, "alert.cleared", oldAlert);
            await AppendAsync(server, "incident.resolved", oldIncident);
        }

        for (var start = 0; start < 2; start++)
        {
            await using var server = await StartAsync();
            await LoadAsync(server);

            var problem = (
                await server.Services.GetRequiredService<ProblemService>().FindAsync("i", Cancellation)
            )!.Problem;
            Assert.Equal(("a", "anna", until), (problem.Id, problem.AcknowledgedBy, problem.SilencedUntil));
            Assert.Equal([state with { Kind = EvidenceKind.State }], problem.Evidence);
            var incident = await server
                .Services.GetRequiredService<IncidentStore>()
                .Entries.FindAsync("i", Cancellation);
            Assert.Equal(("guest agent", true), (Assert.Single(incident!.Evidence).Label, incident.HadGuestAgent));
            Assert.Equal(["alert.cleared", "alert.converted"], await ListEventsAsync(server, "alert"));
            Assert.Equal(["incident.resolved", "incident.converted"], await ListEventsAsync(server, "incident"));
        }

        var rebuild = await CliRun.ExecuteAsync("rebuild", "--data", _folder.File("data"));
        Assert.Equal(0, rebuild.Code);
        Assert.DoesNotContain("did not match", rebuild.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_conversion_that_is_interrupted_between_an_alert_and_its_incident_continues()
    {
        var oldAlert = OldRecordConverterTests.CreateAlert(
            "guest-crashed",
            new Evidence("state", "stopped", "running")
        );
        var oldIncident = OldRecordConverterTests.CreateIncident(new Evidence("state", "stopped", "running"));
        oldAlert["clearedAt"] = oldAlert["raisedAt"]!.DeepClone();
        oldIncident["resolvedAt"] = oldIncident["openedAt"]!.DeepClone();
        oldIncident["acknowledgedBy"] = "anna";

        var whole = await ConvertAsync("whole", null);
        var continued = await ConvertAsync("interrupted", whole.Alert);

        Assert.Equal("anna", (string?)JsonNode.Parse(continued.Alert)!["acknowledgedBy"]);
        Assert.Equal(whole, continued);

        // Each conversion is one event, so a killed process leaves the first ones.
        async Task<(string Alert, string Incident)> ConvertAsync(string folder, string? convertedAlert)
        {
            await using (var old = await TestServer.StartAsync(data: _folder.File(folder)))
            {
                await LoadAsync(old);
                await AppendAsync(old, "alert.cleared", oldAlert);
                await AppendAsync(old, "incident.resolved", oldIncident);
                if (convertedAlert is not null)
                {
                    await AppendAsync(old, "alert.converted", JsonNode.Parse(convertedAlert)!.AsObject());
                }
            }

            await using var server = await TestServer.StartAsync(data: _folder.File(folder));
            await LoadAsync(server);
            return (await ReadConversionAsync(server, "alert"), await ReadConversionAsync(server, "incident"));
        }

        static async Task<string> ReadConversionAsync(TestServer server, string family)
        {
            var rows = await server.Services.GetRequiredService<EventLog>().ReadAfterAsync(0, family, 10, Cancellation);
            var conversion = Assert.Single(rows, row => row.Event.Type == $"{family}.converted");
            return JsonNode.Parse(conversion.Event.Data!.Value.GetRawText())!.ToJsonString();
        }
    }

    [Fact]
    public async Task An_open_alert_keeps_its_silence_after_its_incident_has_ended_and_the_conversion_is_not_listed()
    {
        var until = new DateTimeOffset(2099, 1, 1, 0, 0, 0, TimeSpan.Zero);
        var oldAlert = OldRecordConverterTests.CreateAlert("guest-crashed");
        var oldIncident = OldRecordConverterTests.CreateIncident();
        oldAlert["silencedUntil"] = until;
        oldIncident["resolvedAt"] = oldIncident["openedAt"]!.DeepClone();
        oldIncident["silencedUntil"] = DateTimeOffset.UnixEpoch;
        await using (var old = await StartAsync())
        {
            await LoadAsync(old);
            await AppendAsync(old, "alert.raised", oldAlert);
            await AppendAsync(old, "incident.resolved", oldIncident);
        }

        await using var server = await StartAsync();
        await LoadAsync(server);

        var alert = await server.Services.GetRequiredService<AlertStore>().FindAsync("a", Cancellation);
        Assert.Equal(until, alert!.SilencedUntil);
        var query = new EventQuery { Audience = EventAudience.Everyone };
        var page = await server.Services.GetRequiredService<EventLog>().ReadAsync(query, Cancellation);
        Assert.Contains(page.Items, row => row.Event.Type is "incident.resolved");
        Assert.DoesNotContain(page.Items, row => row.Event.Type is "incident.converted");
    }

    [Fact]
    public async Task A_converted_record_that_is_closed_expires_with_its_last_change_and_is_not_rebuilt()
    {
        var oldIncident = OldRecordConverterTests.CreateIncident();
        oldIncident["resolvedAt"] = oldIncident["openedAt"]!.DeepClone();
        await using (var old = await StartAsync())
        {
            await LoadAsync(old);
            await AppendAsync(old, "incident.resolved", oldIncident);
        }

        await using var server = await StartAsync();
        await LoadAsync(server);
        var db = server.Services.GetRequiredService<AppDb>();
        var incidents = server.Services.GetRequiredService<IncidentStore>().Entries;
        var rows = await server.Services.GetRequiredService<EventLog>().ReadAfterAsync(0, "incident", 10, Cancellation);
        var conversion = Assert.Single(rows, row => row.Event.Type is "incident.converted");
        Assert.NotNull(await incidents.FindAsync("i", Cancellation));

        await db.WriteAsync(
            connection => ProjectionTable.DeleteExpired(connection, "incident", conversion.Id),
            Cancellation
        );
        Assert.Null(await incidents.FindAsync("i", Cancellation));

        await db.WriteAsync(connection => IncidentStore.Projection.Apply(connection, [conversion]), Cancellation);
        Assert.Null(await incidents.FindAsync("i", Cancellation));
    }

    [Fact]
    public async Task An_open_alert_without_a_stored_problem_gets_one_and_is_split_into_its_checks()
    {
        var oldAlert = OldRecordConverterTests.CreateAlert("service-down", new("Mail", "Down."), new("Web", "Down."));
        oldAlert["acknowledgedBy"] = "anna";
        await using (var old = await StartAsync())
        {
            await LoadAsync(old);
            await AppendAsync(old, "alert.raised", oldAlert);
            var db = old.Services.GetRequiredService<AppDb>();
            await AlertStore.Projection.CatchUpAsync(db, old.Services.GetRequiredService<EventLog>(), Cancellation);
            await db.WriteAsync(connection => ProjectionTable.Clear(connection, ProblemStore.Family), Cancellation);
        }

        await using var server = await StartAsync();
        await LoadAsync(server);
        var alerts = server.Services.GetRequiredService<AlertStore>();
        Assert.NotNull(Assert.Single(alerts.Active).Mentions);

        await server
            .Services.GetRequiredService<AlertReconciler>()
            .ReconcileAsync("lab", ServiceCheckConditions.Kinds, [Keep("Mail"), Keep("Web")], Cancellation);

        Assert.Equal(
            [("id-Mail", "a", "anna"), ("id-Web", "a", "anna")],
            alerts.Active.Select(alert => (alert.Item!, alert.ProblemId, alert.AcknowledgedBy!))
        );
        var problems = await server
            .Services.GetRequiredService<AppDb>()
            .ReadAsync(connection => ProjectionTable.ListOpen(connection, ProblemStore.Family), Cancellation);
        Assert.Equal("a", Assert.Single(problems).Id);

        static AlertCondition Keep(string check) =>
            new(AlertKinds.ServiceDown, "guest/100", null, "web (100)", AlertSeverity.Critical, check, [])
            {
                Item = $"id-{check}",
                Measurement = MeasuredItem.Pending,
                Facts = AlertFacts.Write(new ServiceCheckFacts([new(check, "Down.", null)])),
            };
    }

    private Task<TestServer> StartAsync() => TestServer.StartAsync(data: _folder.File("data"));

    private static async Task LoadAsync(TestServer server)
    {
        Assert.True(await server.Services.GetRequiredService<AlertStore>().Entries.TryCatchUpAsync(Cancellation));
        Assert.True(await server.Services.GetRequiredService<IncidentStore>().Entries.TryCatchUpAsync(Cancellation));
    }

    private static async Task AppendAsync(TestServer server, string type, JsonObject data) =>
        await server
            .Services.GetRequiredService<EventLog>()
            .AppendAsync(
                new()
                {
                    Type = type,
                    Severity = Severity.Info,
                    Source = Source.Monitor,
                    Summary = "Stored by an earlier release.",
                    Data = JsonSerializer.SerializeToElement(data),
                },
                Cancellation
            );

    private static async Task<IEnumerable<string>> ListEventsAsync(TestServer server, string family)
    {
        var rows = await server.Services.GetRequiredService<EventLog>().ReadAfterAsync(0, family, 10, Cancellation);
        return rows.Select(row => row.Event.Type);
    }
}
