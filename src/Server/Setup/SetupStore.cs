using Jarvis.Platform.Core;

namespace Jarvis.Server.Setup;

/// <summary>Stores whether the setup wizard was finished or skipped.</summary>
public sealed class SetupStore(AppDb db, TimeProvider time)
{
    public Task<bool> IsFinishedAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<SetupEntity>().Any(), cancellationToken);

    public Task FinishAsync(string userName, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (!context.Set<SetupEntity>().Any())
                {
                    context.Insert(new SetupEntity { FinishedAt = time.GetUtcNow(), FinishedBy = userName });
                }
            },
            cancellationToken
        );
}
