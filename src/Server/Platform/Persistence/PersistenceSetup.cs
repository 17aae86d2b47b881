using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Platform.Persistence;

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
        builder.Services.AddSingleton<UpgradeBackup>().AddSingleton<StorageGuard>();
        builder.Services.AddSingleton<AppDb>().AddHostedService(services => services.GetRequiredService<AppDb>());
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

    /// <summary>Registers a feature's tables in <c>jarvis.db</c>.</summary>
    /// <param name="builder">The host.</param>
    /// <param name="owner">The feature, lower case.</param>
    /// <param name="steps">SQL, in order; each is run once and never edited after release.</param>
    public static IHostApplicationBuilder AddSchema(
        this IHostApplicationBuilder builder,
        string owner,
        params IReadOnlyList<string> steps
    )
    {
        builder.Services.AddSingleton(new Schema(owner, steps));
        return builder;
    }

    /// <summary>
    /// Registers a table whose rows are deleted together with the account in their <c>person</c> column.
    /// </summary>
    public static IHostApplicationBuilder AddPersonalTable(this IHostApplicationBuilder builder, string name)
    {
        builder.Services.AddSingleton(new PersonalTable(name));
        return builder;
    }
}
