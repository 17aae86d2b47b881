using System.Diagnostics.Metrics;
using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;
using Jarvis.Server.Cli;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Tests.Access;

public sealed class MissingScopeTests
{
    private readonly bool _isEnteredInConstructor = AmbientScope.IsEntered;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void A_test_class_is_created_in_a_scope() => Assert.True(_isEnteredInConstructor);

    [Fact]
    public async Task The_polled_state_events_and_problems_cannot_be_read_without_a_scope()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var services = rig.Server.Services;
        var cluster = rig.Clusters.Only!;
        Func<Task>[] reads =
        [
            () => Task.FromResult(rig.Clusters.All),
            () => Task.FromResult(cluster.Current),
            () => Task.FromResult(cluster.CanSeeGuest(100)),
            () => services.GetRequiredService<EventLog>().ReadAsync(new(), Cancellation),
            () => Task.FromResult(services.GetRequiredService<AlertStore>().Active),
            () => Task.FromResult(services.GetRequiredService<IncidentStore>().Open),
        ];

        foreach (var read in reads)
        {
            await read();
            using var noScope = AmbientScope.Leave();
            var refusal = await Assert.ThrowsAsync<InvalidOperationException>(read);
            Assert.Contains("scope is unknown", refusal.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Hosted_services_have_a_scope_that_requests_do_not_inherit()
    {
        var probe = new ScopeProbe();
        var server = await TestServer.StartAsync(configure: builder =>
            builder.Services.AddSingleton<IHostedService>(probe).AddSingleton<IStartupFilter>(probe)
        );

        using (AmbientScope.Leave())
        {
            await using (server)
            {
                using var response = await server.SendAsync(HttpMethod.Get, "/metrics");
                Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            }
        }

        Assert.Equal([("start", true), ("request", false), ("stop", true)], probe.Observed);
    }

    [Fact]
    public async Task An_exporter_without_a_scope_can_observe_the_clusters()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var meters = rig.Server.Services.GetRequiredService<IMeterFactory>();
        List<int> values = [];
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, subscriber) =>
        {
            if (ReferenceEquals(instrument.Meter.Scope, meters) && instrument.Name == "jarvis.cluster.unreachable")
            {
                subscriber.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>((_, value, _, _) => values.Add(value));
        listener.Start();

        using (AmbientScope.Leave())
        {
            listener.RecordObservableInstruments();
        }

        Assert.Equal([0], values);
    }

    [Fact]
    public async Task A_command_runs_without_a_restriction()
    {
        var command = new CommandDefinition("probe", "", "", [], 0, (_, _) =>
            Task.FromResult(AmbientScope.Current is null ? 0 : 1)
        );
        var console = new CommandConsole(() => null, TextWriter.Null, TextWriter.Null);
        var arguments = new ParsedArguments([], new Dictionary<string, string>(), [], console);
        using var noScope = AmbientScope.Leave();

        Assert.Equal(0, await CliCommands.RunAsync(command, arguments, Cancellation));
    }

    private sealed class ScopeProbe : IHostedService, IStartupFilter
    {
        public List<(string Place, bool IsEntered)> Observed { get; } = [];

        public Task StartAsync(CancellationToken cancellationToken)
        {
            Observed.Add(("start", AmbientScope.IsEntered));
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken)
        {
            Observed.Add(("stop", AmbientScope.IsEntered));
            return Task.CompletedTask;
        }

        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
            {
                app.Use(
                    (context, following) =>
                    {
                        Observed.Add(("request", AmbientScope.IsEntered));
                        return following(context);
                    }
                );
                next(app);
            };
    }
}
