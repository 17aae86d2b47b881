using Jarvis.Gate.Hosting;

namespace Jarvis.Automation.Jobs;

/// <summary>Registers the server's part of jobs. The safety gate stores them and runs their steps.</summary>
internal static class JobsSetup
{
    public static IHostApplicationBuilder AddJobs(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<JobReporter>()
            .AddSingleton<JobUndoPlanner>()
            .AddSingleton<NewGuestAddressReader>()
            .AddSingleton<IUndoStateSource, UndoStateReader>()
            .AddHostedService<JobLifetime>();
        return builder;
    }
}
