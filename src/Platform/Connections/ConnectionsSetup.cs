using Jarvis.Platform.Core;

namespace Jarvis.Platform.Connections;

internal static class ConnectionsSetup
{
    /// <summary>Registers <see cref="ConnectionStore{T}"/> and <see cref="Documents{T}"/>. A second call does nothing.</summary>
    /// <param name="services">The services.</param>
    /// <param name="kind">The declaration.</param>
    /// <param name="getSecrets">Replaces <see cref="ConnectionKind{T}.Secrets"/> if the secrets depend on a service.</param>
    public static IServiceCollection AddConnections<T>(
        this IServiceCollection services,
        ConnectionKind<T> kind,
        Func<IServiceProvider, T, IReadOnlyList<SecretField>>? getSecrets = null
    )
        where T : class
    {
        if (services.Any(service => service.ServiceType == typeof(ConnectionStore<T>)))
        {
            return services;
        }

        return services
            .AddDocuments(kind.Document with { IsEditable = true })
            .AddSingleton(provider => new ConnectionStore<T>(
                getSecrets is null ? kind : kind with { Secrets = settings => getSecrets(provider, settings) },
                provider.GetRequiredService<Documents<T>>(),
                provider.GetRequiredService<SecretProtector>()
            ))
            .AddSingleton<IConnectionStore>(provider => provider.GetRequiredService<ConnectionStore<T>>());
    }
}
