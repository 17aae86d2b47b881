using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore.Design;

namespace Jarvis.Migrations;

/// <summary>Creates the context for <c>dotnet ef</c>.</summary>
public sealed class AppDbContextFactory : IDesignTimeDbContextFactory<AppDbContext>
{
    public AppDbContext CreateDbContext(string[] args) =>
        AppDbContext.CreateInMemory(typeof(AppDbContextFactory).Assembly);
}
