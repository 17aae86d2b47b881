using Jarvis.Assistant.Investigation;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Tests.Assistant.Investigation;

[WithWorkers(WorkerGroups.Incidents)]
public sealed class UnknownErrorInvestigationTests
{
    [Fact]
    public async Task A_repeated_unknown_error_is_investigated_once_and_at_most_one_a_day()
    {
        await using var rig = await LlmRig.StartAsync([("Investigation:Provider", "Claude")]);
        var server = rig.Tools.Cluster.Server;
        List<string> prompts = [];
        rig.Llm.Fallback = request =>
        {
            prompts.Add(request.NewMessages);
            return new(new LlmBlock.Output("""{"cause": "The widget is worn.", "confidence": "low"}"""));
        };

        await SeeAsync("frobd: cannot frob widget", reads: 2);
        Assert.Empty(prompts);
        await SeeAsync("frobd: cannot frob widget", reads: 1);
        await SeeAsync("quuxd: cannot quux", reads: 3);
        Assert.Contains("cannot frob widget", Assert.Single(prompts), StringComparison.Ordinal);

        server.Time.Advance(TimeSpan.FromHours(25));
        await SeeAsync("frobd: cannot frob widget", reads: 5);
        await SeeAsync("quuxd: cannot quux", reads: 3);

        Assert.Equal(2, prompts.Count);
        Assert.Contains("cannot quux", prompts[1], StringComparison.Ordinal);
        var page = await server
            .Services.GetRequiredService<EventLog>()
            .ReadAsync(new() { Target = "node/pve2", Audience = EventAudience.Everyone }, ToolRig.Cancellation);
        Assert.Equal(
            2,
            page.Items.Count(row =>
                row.Event.Summary.Contains("(suggested by a model): The widget is worn.", StringComparison.Ordinal)
            )
        );
        using (AmbientScope.Enter(new() { Clusters = ["lab1"] }))
        {
            var scoped = await server.Services.GetRequiredService<EventLog>().ReadAsync(new(), ToolRig.Cancellation);
            Assert.NotEmpty(scoped.Items);
            Assert.DoesNotContain(scoped.Items, row => row.Event.Type is "patrol.investigated");
        }

        async Task SeeAsync(string line, int reads)
        {
            for (var read = 0; read < reads; read++)
            {
                var errors = UnknownError.Group(Enumerable.Range(0, 6).Select(number => $"{line} {number}"));
                server
                    .Services.GetRequiredService<UnknownErrorTracker>()
                    .Add(rig.Tools.Cluster.Clusters.Only!, "pve2", errors);
            }

            await server
                .Services.GetRequiredService<UnknownErrorInvestigator>()
                .InvestigateNextAsync(ToolRig.Cancellation);
        }
    }
}
