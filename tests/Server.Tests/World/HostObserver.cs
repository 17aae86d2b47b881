using System.Diagnostics;
using Jarvis.Safety;
using Jarvis.Simulator.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Jarvis.Server.Tests.World;

/// <summary>
/// Adds every web server of this process to the <see cref="MemoryNetwork"/>: the product, simulators and mock services.
/// Their requests count as work of the test that built them.
/// </summary>
internal sealed class HostObserver : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    public void OnNext(DiagnosticListener value)
    {
        if (value.Name is "Microsoft.Extensions.Hosting")
        {
            value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is { Key: "HostBuilding", Value: IHostBuilder builder })
        {
            var work = TestWork.Enter();
            builder.ConfigureServices(services => Connect(services, work));
        }
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    private static void Connect(IServiceCollection services, TestWork work)
    {
        var isProduct = services.Any(service => service.ServiceType == typeof(SafetyKernel));
        services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter>(new RequestAdopter(work, isProduct)));
        var transport = services.LastOrDefault(service => service.ServiceType == typeof(IConnectionListenerFactory));
        if (transport?.ImplementationInstance is NodeListenerFactory nodes)
        {
            nodes.Sockets = new MemoryListenerFactory(nodes.Sockets, work.Ports, nodes.Certificates);
        }
        else if (transport?.ImplementationType is { } type)
        {
            services.AddSingleton<IConnectionListenerFactory>(provider => new MemoryListenerFactory(
                (IConnectionListenerFactory)ActivatorUtilities.CreateInstance(provider, type),
                work.Ports,
                certificates: null
            ));
        }
    }

    private sealed class RequestAdopter(TestWork work, bool isProduct) : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
            {
                app.Use(
                    (context, following) =>
                    {
                        work.Adopt();
                        // A mock service runs the test's code. The product must enter its own scopes.
                        using var unscoped = isProduct ? null : AmbientScope.Enter(null);
                        return following(context);
                    }
                );
                next(app);
            };
    }
}
