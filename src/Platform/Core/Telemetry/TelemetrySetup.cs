using System.ComponentModel.DataAnnotations;
using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.Extensions.Options;
using OpenTelemetry;
using OpenTelemetry.Logs;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Platform.Core;

/// <summary>
/// Export of traces, metrics and logs to an OpenTelemetry collector. Nothing is sent unless an endpoint is set.
/// </summary>
public sealed class TelemetryOptions
{
    /// <summary>
    /// OTLP endpoint of the collector, such as <c>http://localhost:4317</c>. Can also be set with
    /// <c>OTEL_EXPORTER_OTLP_ENDPOINT</c>.
    /// </summary>
    public Uri? OtlpEndpoint { get; set; }
}

/// <summary>The Prometheus endpoint <c>/metrics</c>.</summary>
public sealed class MetricsOptions
{
    /// <summary>Whether a scraper on this machine may read <c>/metrics</c> without signing in.</summary>
    public bool AllowLoopback { get; set; } = true;

    /// <summary>Maximum number of series per instrument. Further series are merged into an overflow series.</summary>
    [Range(10, 100_000)]
    public int MaxSeries { get; set; } = 2_000;

    /// <summary>Maximum number of nodes, of guests, of storages and of alerts with their own series, per cluster; 0 turns these series off.</summary>
    [Range(0, 100_000)]
    public int MaxResources { get; set; } = 5_000;
}

internal static class TelemetrySetup
{
    internal const string ScrapePolicy = "metrics";

    // Features name their meters and activity sources after themselves: Jarvis.Cluster, Jarvis.Events.
    private const string JarvisSources = "Jarvis.*";
    private static readonly string[] Meters =
    [
        JarvisSources,
        "System.Runtime",
        "Microsoft.AspNetCore.Hosting",
        "Microsoft.AspNetCore.Server.Kestrel",
        "Microsoft.AspNetCore.Http.Connections",
    ];

    public static WebApplicationBuilder AddTelemetry(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<MetricsPage>();
        builder.Services.AddOptions<MetricsOptions>().BindConfiguration("Metrics");
        var allowLoopback = (builder.Configuration.GetSection("Metrics").Get<MetricsOptions>() ?? new()).AllowLoopback;
        builder
            .Services.AddAuthorizationBuilder()
            .AddPolicy(ScrapePolicy, p =>
                p.RequireAssertion(c =>
                    c.User.Identity?.IsAuthenticated == true
                    || (allowLoopback && c.Resource is HttpContext http && IsLocalRequest(http))
                )
            );

        var endpoint = builder.Configuration.GetSection("Telemetry").Get<TelemetryOptions>()?.OtlpEndpoint;
        if (endpoint is not null || !string.IsNullOrEmpty(builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"]))
        {
            AddOtlpExport(builder, endpoint);
        }

        return builder;
    }

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGet("/metrics", (HttpContext context, MetricsPage page) => page.WriteAsync(context))
            .RequireAuthorization(ScrapePolicy)
            .ExcludeFromDescription();

    // A separate method, and no field has an OpenTelemetry type, so that those assemblies are only loaded when they are
    // used.
    private static void AddOtlpExport(WebApplicationBuilder builder, Uri? endpoint)
    {
        var otel = builder
            .Services.AddOpenTelemetry()
            .ConfigureResource(ConfigureServiceResource)
            .WithTracing(t => t.AddSource(JarvisSources).AddAspNetCoreInstrumentation().AddHttpClientInstrumentation())
            .WithMetrics(m => m.AddMeter(Meters).AddView(i => MetricViews.Create(i, null)))
            .WithLogging();
        if (endpoint is null)
        {
            otel.UseOtlpExporter();
        }
        else
        {
            otel.UseOtlpExporter(OpenTelemetry.Exporter.OtlpExportProtocol.Grpc, endpoint);
        }
    }

    private static void ConfigureServiceResource(ResourceBuilder resource) =>
        resource.AddService("jarvis", serviceVersion: ProductVersion.Text, autoGenerateServiceInstanceId: false);

    // Requests through a local proxy also come from loopback, but have forwarded headers.
    private static bool IsLocalRequest(HttpContext context) =>
        context.Connection.RemoteIpAddress is { } address
        && IPAddress.IsLoopback(address)
        && !ListenerSetup.IsForwarded(context.Request);

    /// <summary>
    /// Builds the exporter on the first scrape. Observable instruments are accurate from then on; counters start
    /// counting at that time.
    /// </summary>
    internal sealed class MetricsPage : IDisposable
    {
        private readonly Lazy<(IDisposable Provider, RequestDelegate Page)> _exporter;

        public MetricsPage(IServiceProvider services, IOptions<MetricsOptions> options) =>
            _exporter = new(() =>
            {
                // Meters are process-wide. When another host in the process disposes its own, the exporter would stop
                // reporting ours of the same name.
                var ownMeters = services.GetRequiredService<IMeterFactory>();
                var provider = Sdk.CreateMeterProviderBuilder()
                    .ConfigureResource(ConfigureServiceResource)
                    .AddMeter(Meters)
                    .AddView(i =>
                        i.Meter.Scope is IMeterFactory scope && scope != ownMeters
                            ? MetricStreamConfiguration.Drop
                            : MetricViews.Create(i, options.Value.MaxSeries)
                    )
                    .AddPrometheusExporter()
                    .Build();
                var page = new ApplicationBuilder(services).UseOpenTelemetryPrometheusScrapingEndpoint(
                    provider,
                    _ => true,
                    null,
                    null,
                    null
                );
                return (provider, page.Build());
            });

        public async Task WriteAsync(HttpContext context)
        {
            // A local scraper has no account, and the route refuses callers with a limited scope.
            using var unscoped = AmbientScope.Enter(null);
            await ScrapeResponse.WriteAsync(
                context,
                _exporter.Value.Page,
                context.RequestServices.GetServices<IGaugeSource>()
            );
        }

        public void Dispose()
        {
            if (_exporter.IsValueCreated)
            {
                _exporter.Value.Provider.Dispose();
            }
        }
    }
}
