using Jarvis.Server.LanguageModels.Providers.Middleware;
using Jarvis.Server.LanguageModels.Providers.Pseudonymization;
using Jarvis.Server.LanguageModels.Registry;
using Jarvis.Server.LanguageModels.Requests;
using Jarvis.Server.LanguageModels.Selection;
using Jarvis.Server.LanguageModels.Spending;
using Jarvis.Server.Platform.Outbound;
using Jarvis.Server.Platform.Secrets;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>The entries of <c>Agent:OpenAiCompatible</c>.</summary>
internal sealed class ConfiguredProviders
{
    public List<OpenAiCompatibleOptions> OpenAiCompatible { get; } = [];
}

internal static class ProvidersSetup
{
    public static IHostApplicationBuilder AddProviders(this IHostApplicationBuilder builder)
    {
        var services = builder.Services;
        services
            .AddOptions<AgentOptions>()
            .BindConfiguration(AgentOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        services
            .AddOptions<ClaudeOptions>()
            .BindConfiguration(ClaudeOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        services.AddOptions<ConfiguredPrices>().BindConfiguration(AgentOptions.Section);
        services
            .AddOptions<ConfiguredProviders>()
            .BindConfiguration(AgentOptions.Section)
            .Validate(
                o =>
                    o.OpenAiCompatible.Select(p => p.Name)
                        .Append("Claude")
                        .Distinct(StringComparer.OrdinalIgnoreCase)
                        .Count()
                    == o.OpenAiCompatible.Count + 1,
                "Agent:OpenAiCompatible: each entry needs a unique Name other than Claude."
            )
            .ValidateOnStart();
        services
            .AddSingleton(s => GetFixedCaps(s.GetRequiredService<IConfiguration>()))
            .AddSingleton<SpendLedger>()
            .AddSingleton<ModelStore>()
            .AddSingleton<ModelKeyFiles>()
            .AddSingleton<PriceTable>()
            .AddSingleton<ProviderHealth>()
            .AddSingleton<ModelTelemetry>()
            .AddSingleton<PseudonymStore>();
        services
            .AddSingleton(s => ActivatorUtilities.CreateInstance<ProviderList>(s, CreateConfiguredProviders(s)))
            .AddSingleton<ProviderChain>()
            .AddSingleton<ModelSelector>()
            .AddSingleton<ModelSetupStatus>()
            .AddSingleton<LlmSummarizer>();
        ProviderHttpHandler.AddHttpClient(services);
        return builder;
    }

    private static IReadOnlyList<ModelProvider> CreateConfiguredProviders(IServiceProvider services)
    {
        var httpHandlers = services.GetRequiredService<IHttpMessageHandlerFactory>();
        var limits = services.GetRequiredService<IOptions<AgentOptions>>().Value;
        var prices = services.GetRequiredService<PriceTable>();
        var time = services.GetRequiredService<TimeProvider>();
        var timeoutClock = services.GetRequiredService<OutboundTransport>().TimeoutClock;
        // Use the options as validated at startup. If the key file has been deleted since, that is reported when the
        // key is needed.
        var claude = services.GetRequiredService<IOptionsMonitor<ClaudeOptions>>().CurrentValue;
        var key = CreateKeySource(claude.KeyFile, claude.KeyVariable);
        return
        [
            // Without a key, Claude counts as not configured and can be added in Settings.
            .. claude.KeyFile.Length > 0 || key.TryRead(out _, out _)
                ? [new ClaudeProvider(claude, key, prices, limits, httpHandlers, time) { TimeoutClock = timeoutClock }]
                : Array.Empty<ModelProvider>(),
            .. services
                .GetRequiredService<IOptions<ConfiguredProviders>>()
                .Value.OpenAiCompatible.Select(options => new OpenAiCompatibleProvider(
                    options,
                    CreateKeySource(options.KeyFile, options.KeyVariable),
                    prices,
                    limits,
                    httpHandlers,
                    time
                )
                {
                    TimeoutClock = timeoutClock,
                }),
        ];
    }

    private static FixedCaps GetFixedCaps(IConfiguration configuration) =>
        new(
            configuration[$"{AgentOptions.Section}:{nameof(AgentOptions.DailyUsd)}"] is { Length: > 0 },
            configuration[$"{AgentOptions.Section}:{nameof(AgentOptions.MonthlyUsd)}"] is { Length: > 0 }
        );

    private static ApiKeySource CreateKeySource(string file, string variable) =>
        new(file, variable, Environment.GetEnvironmentVariable);
}
