using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

public static class PersistenceSetup
{
    /// <summary>Registers the data folder (<c>Data:Folder</c>) and <see cref="AppDb"/>.</summary>
    public static IHostApplicationBuilder AddPersistence(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<DataOptions>()
            .BindConfiguration("Data")
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddSingleton(services => new DataFolder(
            services.GetRequiredService<IOptions<DataOptions>>().Value.Folder
        ));
        builder.Services.AddSingleton(_ => SecretsSetup.CreateProtector(builder.Configuration));
        builder.Services.AddSingleton(_ => SecretsSetup.GetConfiguredFiles(builder.Configuration));
        builder.Services.AddSingleton<SecretMigration>();
        builder.Services.AddSingleton(services => new SecretConversion(
            services.GetRequiredService<SecretProtector>(),
            services.GetRequiredService<ILogger<SecretConversion>>()
        )
        {
            ConfiguredFiles = services.GetRequiredService<ConfiguredFiles>(),
        });
        foreach (var schema in AppDbMigrator.Versions)
        {
            builder.Services.AddSingleton(new SchemaTarget(AppDb.Name, schema.Owner, schema.Steps.Count));
        }

        builder.Services.AddSingleton<UpgradeBackup>().AddSingleton<StorageGuard>();
        builder.Services.AddSingleton<AppDb>().AddHostedService(services => services.GetRequiredService<AppDb>());
        builder.Services.AddWorker<AppDbMaintenanceWorker>();
        return builder;
    }

    /// <summary>Returns an error message if another server is using the data folder, otherwise null.</summary>
    public static string? GetFolderInUseError(this IHostApplicationBuilder builder)
    {
        var data = new DataFolder(builder.Configuration["Data:Folder"] ?? "data");
        return data.IsInUse()
            ? $"Data:Folder: another server is using {data.Path}; stop it, or use a different folder."
            : null;
    }

    /// <summary>Returns an error message if the key of the stored secrets is missing or wrong, otherwise null.</summary>
    public static string? GetSecretKeyError(this IHostApplicationBuilder builder) =>
        SecretsSetup.CreateProtector(builder.Configuration).FindKeyProblem();
}
