namespace Jarvis.Platform.Core;

internal static class DocumentsSetup
{
    /// <summary>Registers <see cref="Documents{T}"/>, and the deletion of its documents with what they belong to.</summary>
    /// <param name="services">The services.</param>
    /// <param name="kind">The declaration.</param>
    /// <param name="getDefault">Replaces <see cref="DocumentKind{T}.Default"/> if the default depends on a service.</param>
    public static IServiceCollection AddDocuments<T>(
        this IServiceCollection services,
        DocumentKind<T> kind,
        Func<IServiceProvider, string, T>? getDefault = null
    )
        where T : class
    {
        // A feature and a watcher can both register a kind that they share.
        if (services.Any(service => service.ServiceType == typeof(Documents<T>)))
        {
            return services;
        }

        services.AddSingleton(provider => new Documents<T>(
            getDefault is null ? kind : kind with { Default = id => getDefault(provider, id) },
            provider.GetRequiredService<AppDb>(),
            provider.GetRequiredService<ILogger<IDocuments>>()
        ));
        services.AddSingleton<IDocuments>(provider => provider.GetRequiredService<Documents<T>>());
        if (kind.Cluster is not null || kind.WithoutCluster is not null)
        {
            services.AddSingleton<IClusterData>(CreateCleanup<T>);
        }

        if (kind.Vmid is not null || kind.WithoutGuest is not null)
        {
            services.AddSingleton<IGuestData>(CreateCleanup<T>);
        }

        if (kind.Owner is not null || kind.WithoutAccount is not null)
        {
            services.AddSingleton<IAccountData>(CreateCleanup<T>);
        }

        return services;
    }

    private static DocumentCleanup<T> CreateCleanup<T>(IServiceProvider provider)
        where T : class => new(provider.GetRequiredService<Documents<T>>());
}
