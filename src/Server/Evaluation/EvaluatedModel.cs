using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Evaluation;

/// <summary>
/// The model under evaluation. It is loaded by a server that is built on a copy of the user's database and is never started.
/// That server uses the system clock, so fast-forwarding a simulation does not shorten the model's timeouts.
/// </summary>
internal sealed class EvaluatedModel : IAsyncDisposable
{
    private readonly WebApplication _host;

    private EvaluatedModel(WebApplication host, ModelProvider? provider)
    {
        _host = host;
        Name = provider?.Name ?? RuleBasedChatClient.Name;
        Card = provider?.Card;
        IReadOnlyList<ModelProvider> providers = provider is null ? [] : [provider];
        Providers = ActivatorUtilities.CreateInstance<ProviderList>(host.Services, providers);
    }

    public string Name { get; }

    /// <summary>Null for the built-in parser.</summary>
    public ModelCard? Card { get; }

    /// <summary>Contains only this model, so that a failure cannot fall back to another one.</summary>
    public ProviderList Providers { get; }

    /// <param name="name">The model's name in the settings, its model ID, or <c>built-in</c>.</param>
    /// <param name="agentSettings">The user's <c>Agent:…</c> settings.</param>
    /// <param name="userSecrets">The secrets in the user's data folder, which is only read.</param>
    /// <param name="workFolder">A temporary folder that does not exist yet.</param>
    /// <param name="cancellationToken">Cancels loading.</param>
    /// <exception cref="EvaluationException">The model is unknown or cannot be used.</exception>
    public static async Task<EvaluatedModel> LoadAsync(
        string name,
        IReadOnlyDictionary<string, string?> agentSettings,
        SecretProtector userSecrets,
        DataFolder workFolder,
        CancellationToken cancellationToken
    )
    {
        var userData = new DataFolder(userSecrets.Folder);
        workFolder.EnsureExists();
        if (File.Exists(userData.File(AppDb.Name)))
        {
            DatabaseInspector.Copy(userData.File(AppDb.Name), workFolder.File(AppDb.Name));
        }

        var settings = new Dictionary<string, string?>(agentSettings) { ["Data:Folder"] = workFolder.Path };
        settings["Data:BackupBeforeMigration"] = "false";
        await using var errors = new StringWriter();
        var host = await Product.BuildAsync(HostingSetup.CreateIsolatedBuilder(settings), errors, builder =>
            UseSecrets(builder.Services, userSecrets)
        ) ?? throw new EvaluationException(errors.ToString().TrimEnd());
        try
        {
            var database = host.Services.GetRequiredService<AppDb>();
            await database.StartingAsync(cancellationToken);
            if (database.UnavailableReason is { } problem)
            {
                throw new EvaluationException($"cannot read the models in {userData.Path}: {problem}");
            }

            var all = await host.Services.GetRequiredService<ProviderList>().GetAllAsync(cancellationToken);
            var provider = Select(all, name, userData);

            // A provider list always includes the stored models, so they are deleted from the copy.
            var models = host.Services.GetRequiredService<Documents<ModelSettings>>();
            await database.WriteAsync(
                connection => models.DeleteAll(connection, DocumentFilter.All),
                cancellationToken
            );

            return new(host, provider);
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }
    }

    /// <summary>The host's own provider list owns the provider and disposes it.</summary>
    public ValueTask DisposeAsync() => _host.DisposeAsync();

    /// <summary>The copy's keys are encrypted with the user's key. Those of an earlier release are still in the user's files.</summary>
    private static void UseSecrets(IServiceCollection services, SecretProtector userSecrets)
    {
        // Encrypting would create a key in a folder that has none.
        var hasKey = File.Exists(Path.Combine(userSecrets.Folder, Keyring.FileName));
        services
            .AddSingleton(provider => new ConnectionStore<ModelSettings>(
                ModelConnection.Kind,
                provider.GetRequiredService<Documents<ModelSettings>>(),
                GetProtector(provider)
            ))
            .AddSingleton(provider => new SecretConversion(
                userSecrets,
                provider.GetRequiredService<ILogger<SecretConversion>>()
            )
            {
                TargetProtector = GetProtector(provider),
            });

        SecretProtector GetProtector(IServiceProvider provider) =>
            hasKey ? userSecrets : provider.GetRequiredService<SecretProtector>();
    }

    private static ModelProvider? Select(IReadOnlyList<ModelProvider> all, string name, DataFolder userData)
    {
        if (name.Equals(RuleBasedChatClient.Name, StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        var matches = all.Where(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).ToList();
        if (matches.Count == 0)
        {
            matches = [.. all.Where(p => p.Card.Id == name)];
        }

        if (matches is not [var provider])
        {
            var problem = matches.Count == 0 ? $"unknown model '{name}'" : $"several models have the ID '{name}'";
            var names = string.Join(", ", all.Select(p => p.Name).Append(RuleBasedChatClient.Name));
            throw new EvaluationException(
                $"{problem}. Available: {names}. Models added in the web UI were read from {userData.Path}; "
                    + $"use --data for another folder."
            );
        }

        return provider.UnavailableReason is { } reason
            ? throw new EvaluationException($"cannot use {provider.Name}: {reason}")
            : provider;
    }
}
