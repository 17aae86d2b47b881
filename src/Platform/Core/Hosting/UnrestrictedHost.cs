using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Platform.Core;

/// <summary>
/// Creates, starts and stops the hosted services in the unrestricted <see cref="AmbientScope"/>, which flows into their
/// timers and tasks. Requests do not inherit it, because Kestrel starts each connection in an empty context.
/// </summary>
internal sealed class UnrestrictedHost(IHost inner) : IHost, IAsyncDisposable
{
    public IServiceProvider Services => inner.Services;

    /// <summary>Wraps the host that a builder has registered.</summary>
    public static void AddTo(IServiceCollection services)
    {
        var createHost = services.Single(service => service.ServiceType == typeof(IHost)).ImplementationFactory!;
        services.Replace(
            ServiceDescriptor.Singleton<IHost>(provider => new UnrestrictedHost((IHost)createHost(provider)))
        );
    }

    public async Task StartAsync(CancellationToken cancellationToken = default)
    {
        using var unscoped = AmbientScope.Enter(null);
        await inner.StartAsync(cancellationToken);
    }

    public async Task StopAsync(CancellationToken cancellationToken = default)
    {
        using var unscoped = AmbientScope.Enter(null);
        await inner.StopAsync(cancellationToken);
    }

    public void Dispose() => inner.Dispose();

    public ValueTask DisposeAsync() => ((IAsyncDisposable)inner).DisposeAsync();
}
