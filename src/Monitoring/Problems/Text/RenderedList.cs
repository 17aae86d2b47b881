namespace Jarvis.Monitoring.Problems;

internal static class RenderedList
{
    /// <summary>Returns the same list if no item changes, because a record compares its lists by reference.</summary>
    public static IReadOnlyList<T> Render<T>(this IReadOnlyList<T> items, Func<T, T> render)
    {
        List<T> rendered = [.. items.Select(render)];
        return rendered.SequenceEqual(items) ? items : rendered;
    }
}
