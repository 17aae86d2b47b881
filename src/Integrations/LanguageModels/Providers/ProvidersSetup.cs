using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.LanguageModels;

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
            .AddDocuments(SpendCaps.Kind)
            .AddConnections(ModelConnection.Kind)
            .AddSingleton<PriceTable>()
            .AddSingleton<ProviderHealth>()
            .AddSingleton<ModelTelemetry>()
            .AddSingleton<PseudonymStore>();
        services
            .AddSingleton<ModelProviderFactory>(s =>
                (settings, key) => ActivatorUtilities.CreateInstance<ModelProvider>(s, settings, key)
            )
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
        var create = services.GetRequiredService<ModelProviderFactory>();
        // Use the options as validated at startup. If the key file has been deleted since, that is reported when the
        // key is needed.
        var claude = services.GetRequiredService<IOptionsMonitor<ClaudeOptions>>().CurrentValue;
        IEnumerable<ModelOptions> all = services
            .GetRequiredService<IOptions<ConfiguredProviders>>()
            .Value.OpenAiCompatible;
        // Without a key, Claude counts as not configured and can be added in Settings.
        if (claude.KeyFile.Length > 0 || !CreateKeySource(claude).Read().Failed)
        {
            all = all.Prepend(claude);
        }

        return [.. all.Select(options => create(options.ToSettings(), CreateKeySource(options)))];
    }

    private static FixedCaps GetFixedCaps(IConfiguration configuration) =>
        new(
            configuration[$"{AgentOptions.Section}:{nameof(AgentOptions.DailyUsd)}"] is { Length: > 0 },
            configuration[$"{AgentOptions.Section}:{nameof(AgentOptions.MonthlyUsd)}"] is { Length: > 0 }
        );

    private static ApiKeySource CreateKeySource(ModelOptions options) =>
        new(options.KeyFile, options.KeyVariable, Environment.GetEnvironmentVariable);
}
