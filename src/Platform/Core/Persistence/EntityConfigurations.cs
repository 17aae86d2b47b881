using Microsoft.EntityFrameworkCore;

namespace Jarvis.Platform.Core;

/// <summary>
/// Applies the table definitions of all features. EF Core's own search would load the libraries of features that are
/// not in use; see <see cref="ServerTypes"/>.
/// </summary>
internal static class EntityConfigurations
{
    public static void ApplyAll(ModelBuilder model)
    {
        var apply = typeof(ModelBuilder).GetMethod(nameof(ModelBuilder.ApplyConfiguration))!;
        var configurations =
            from type in ServerTypes.Declared
            where !type.IsAbstract
            from contract in type.GetInterfaces()
            where contract.IsGenericType && contract.GetGenericTypeDefinition() == typeof(IEntityTypeConfiguration<>)
            orderby type.FullName
            select (Instance: Activator.CreateInstance(type), Entity: contract.GenericTypeArguments[0]);
        foreach (var (instance, entity) in configurations)
        {
            apply.MakeGenericMethod(entity).Invoke(model, [instance]);
        }
    }
}
